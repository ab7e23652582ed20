// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A display that types commands, each when the snapshot fulfils a condition. */
final class ScriptedDisplay implements Display {
  private final Queue<PromptCommand> commands;
  private final List<Step> script = new ArrayList<>();
  private final List<String> responses = new ArrayList<>();
  private String finalStatus = "";
  private boolean hasPrompt = true;
  private BooleanSupplier isReady = () -> true;
  private boolean hasStarted;

  private record Step(Predicate<DemoSnapshot> when, PromptCommand command) {}

  ScriptedDisplay(Queue<PromptCommand> commands) {
    this.commands = commands;
  }

  ScriptedDisplay thenType(PromptCommand command, Predicate<DemoSnapshot> when) {
    script.add(new Step(when, command));
    return this;
  }

  /** Delays the script until the snapshot after the one at which the condition first holds. */
  void startAfter(BooleanSupplier condition) {
    isReady = condition;
  }

  /** Nobody can type anything. */
  void withoutPrompt() {
    hasPrompt = false;
  }

  @Override
  public boolean hasPrompt() {
    return hasPrompt;
  }

  @Override
  public void keep(String line) {
    responses.add(line);
  }

  @Override
  public List<String> explanation() {
    return List.of("explained");
  }

  @Override
  public void show(DemoSnapshot snapshot, String status) {
    if (!hasStarted) {
      hasStarted = isReady.getAsBoolean();
    } else if (!script.isEmpty() && script.getFirst().when().test(snapshot)) {
      commands.add(script.removeFirst().command());
    }
  }

  @Override
  public void showResponse(List<String> lines) {
    responses.addAll(lines);
  }

  @Override
  public void end(String status) {
    finalStatus = status;
  }

  boolean isDone() {
    return script.isEmpty();
  }

  List<String> responses() {
    return responses;
  }

  String finalStatus() {
    return finalStatus;
  }
}
