// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Sends commands from the application's threads to the node loop. Once the node has stopped, every
 * command fails. Thread-safe.
 */
final class CommandSender {

  private final Consumer<Input> inputs;
  private final PendingCommands pending;
  private final BooleanSupplier ended;

  CommandSender(Consumer<Input> inputs, PendingCommands pending, BooleanSupplier ended) {
    this.inputs = inputs;
    this.pending = pending;
    this.ended = ended;
  }

  /** Sends a command and returns a stage that completes with the reply. */
  CompletionStage<Reply> request(Command command) {
    if (ended.getAsBoolean()) {
      return CompletableFuture.failedStage(PendingCommands.stopped());
    }
    long ticket = pending.next();
    CompletionStage<Reply> stage = pending.await(ticket);
    inputs.accept(new Input.Commanded(ticket, command));
    // The node may have stopped in the meantime without replying to this command.
    if (ended.getAsBoolean()) {
      pending.fail(ticket);
    }
    return stage;
  }

  /** Returns whether the node has stopped. */
  boolean hasEnded() {
    return ended.getAsBoolean();
  }

  /** Sends a command and returns a stage that completes when it has been executed. */
  CompletionStage<Void> execute(Command command) {
    return request(command).thenAccept(reply -> {});
  }

  /** Sends a command without waiting for the reply. */
  void send(Command command) {
    if (!ended.getAsBoolean()) {
      inputs.accept(new Input.Commanded(0, command));
    }
  }
}
