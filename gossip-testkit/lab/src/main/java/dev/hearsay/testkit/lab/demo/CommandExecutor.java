// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.LocalNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Executes the commands that the user types at the prompt, and returns the lines to show. */
final class CommandExecutor {
  private final LocalNetwork network;
  private final Display display;
  private final IntFunction<String> publisher;

  /**
   * Creates an executor.
   *
   * @param display the display, whose explanation is included in the help text
   * @param publisher publishes the given number of blocks and returns a line to show
   */
  CommandExecutor(LocalNetwork network, Display display, IntFunction<String> publisher) {
    this.network = network;
    this.display = display;
    this.publisher = publisher;
  }

  List<String> execute(PromptCommand command) {
    return switch (command) {
      case PromptCommand.Kill(String node) -> List.of(kill(node));
      case PromptCommand.Start(String node) -> List.of(start(node));
      case PromptCommand.Pause(String node) -> List.of(pause(node));
      case PromptCommand.Resume(String node) -> List.of(resume(node));
      case PromptCommand.Publish(int blocks) -> List.of(publisher.apply(blocks));
      case PromptCommand.Peers(String node) -> peers(node);
      case PromptCommand.Help _ ->
          Stream.of(Prompt.HELP, display.explanation()).flatMap(List::stream).toList();
      case PromptCommand.Invalid(String message) -> List.of(message);
      case PromptCommand.Empty _ -> List.of();
      case PromptCommand.Quit _ -> List.of();
    };
  }

  private String kill(String node) {
    if (!isRunning(node)) {
      return notRunning(node);
    }
    network.kill(node);
    return "%s killed; 'start %s' starts it again".formatted(node, node);
  }

  private String start(String node) {
    if (isPaused(node)) {
      return paused(node);
    }
    if (isRunning(node)) {
      return "%s is already running; 'kill %s' stops it".formatted(node, node);
    }
    try {
      network.start(node);
      return node + " started";
    } catch (CommException e) {
      return node + ": " + e.getMessage();
    }
  }

  private String pause(String node) {
    if (!isRunning(node)) {
      return notRunning(node);
    }
    if (isPaused(node)) {
      return paused(node);
    }
    network.pause(node);
    return "%s paused; the others will notice after %s s; 'resume %s' resumes it"
        .formatted(node, Math.ceilDiv(network.deadAfter().toMillis(), 1_000), node);
  }

  private String resume(String node) {
    if (!isRunning(node)) {
      return notRunning(node);
    }
    if (!isPaused(node)) {
      return "%s is not paused; 'pause %s' pauses it".formatted(node, node);
    }
    network.resume(node);
    return node + " resumed";
  }

  private static String notRunning(String node) {
    return "%s is not running; 'start %s' starts it".formatted(node, node);
  }

  private static String paused(String node) {
    return "%s is paused; 'resume %s' resumes it".formatted(node, node);
  }

  private boolean isRunning(String node) {
    return network.node(node).filter(LocalNode::isRunning).isPresent();
  }

  private boolean isPaused(String node) {
    return network.node(node).filter(LocalNode::isPaused).isPresent();
  }

  private List<String> peers(String node) {
    if (isPaused(node)) {
      return List.of(paused(node));
    }
    Optional<NodeView> view = network.node(node).flatMap(LocalNode::view);
    List<String> lines = new ArrayList<>();
    view.ifPresent(known -> {
      known.alive().forEach(member -> lines.add("alive " + describe(member)));
      known.dead().forEach(member -> lines.add("dead  " + describe(member)));
    });
    return view.isEmpty() ? List.of(notRunning(node)) : lines;
  }

  private String describe(NetworkMember member) {
    String name =
        network.nodes().stream()
            .filter(node -> node.pkiId().equals(member.pkiId()))
            .map(node -> node.slot().name())
            .findFirst()
            .orElse("unknown");
    Endpoint internal = member.internalEndpoint();
    Endpoint external = member.externalEndpoint();
    return "%s %s%s%s"
        .formatted(
            name,
            member.pkiId(),
            internal.isNone() ? "" : " " + internal,
            external.isNone() ? "" : " external " + external);
  }
}
