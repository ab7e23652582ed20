// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.service;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.platform.Deadline;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Sends commands from the application's threads to the node loop, and matches them with their
 * replies. Once the node has stopped, every command fails. Thread-safe.
 */
@InternalApi
public final class CommandSender {

  private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(1);

  private static final String CAUSES_OF_FORKS =
      "; another publisher may be active, or a block was gossiped with the wrong number";

  /** Runs the dependent stages, which may block. */
  private final ThreadPool dependents = Threads.applicationPool("reply");

  /** Runs the dependent stages of the commands that fail because the node has stopped. */
  private final CallbackPool failures = new CallbackPool("reply");

  private final Consumer<Input.Commanded> inputs;
  private final BooleanSupplier ended;
  private final AtomicLong lastId = new AtomicLong();
  private final Map<Long, Pending> waiting = new ConcurrentHashMap<>();

  private record Pending(CompletableFuture<Reply> stage, Runnable onEnd, Executor completer) {}

  CommandSender(Consumer<Input.Commanded> inputs, BooleanSupplier ended) {
    this.inputs = inputs;
    this.ended = ended;
  }

  /** Returns a new, unique number for a command or a subscription. */
  long nextId() {
    return lastId.incrementAndGet();
  }

  /** Sends a command and returns its stage, which fails if the node rejects the command. */
  CompletionStage<Reply> request(Command command) {
    return request(command, () -> {});
  }

  /**
   * Like {@link #request(Command)}, and runs an action as soon as the command has ended. Stages
   * complete on several threads and in any order, but these actions run in the order of the
   * replies.
   *
   * @param onEnd an action that must not block, because it runs on the node's thread
   */
  CompletionStage<Reply> request(Command command, Runnable onEnd) {
    return request(command, onEnd, dependents);
  }

  private CompletionStage<Reply> request(Command command, Runnable onEnd, Executor completer) {
    if (hasEnded()) {
      onEnd.run();
      return CompletableFuture.failedStage(stopped());
    }
    long ticket = nextId();
    CompletableFuture<Reply> stage = new CompletableFuture<>();
    waiting.put(ticket, new Pending(stage, onEnd, completer));
    inputs.accept(new Input.Commanded(ticket, command));
    // The node may have stopped in the meantime without replying to this command.
    if (hasEnded()) {
      fail(ticket);
    }
    return stage.minimalCompletionStage();
  }

  /** Returns whether the node has stopped. */
  boolean hasEnded() {
    return ended.getAsBoolean();
  }

  /** Sends a command and returns a stage that completes when it has been executed. */
  CompletionStage<Void> execute(Command command) {
    return request(command).thenAccept(reply -> {});
  }

  /**
   * Executes a command that may answer a second ticket before it completes. Both stages complete on
   * the node's thread, so their dependent stages must neither block nor call the node.
   */
  CompletionStage<Void> execute(LongFunction<Command> command, CompletableFuture<Reply> interim) {
    long ticket = nextId();
    waiting.put(ticket, new Pending(interim, () -> {}, Runnable::run));
    return request(command.apply(ticket), () -> waiting.remove(ticket), Runnable::run)
        .thenAccept(_ -> {});
  }

  /** Sends a command without waiting for the reply. */
  void send(Command command) {
    if (!hasEnded()) {
      inputs.accept(new Input.Commanded(0, command));
    }
  }

  /** Completes a command's stage. Called on the node's thread. */
  void replied(long ticket, Reply reply) {
    Pending pending = waiting.remove(ticket);
    if (pending != null) {
      pending.onEnd().run();
      var _ = pending.stage().completeAsync(() -> orThrow(reply), pending.completer());
    }
  }

  /** Returns a reply, or throws the exception with which the API reports a refusal. */
  public static Reply orThrow(Reply reply) {
    return switch (reply) {
      case Reply.Done done -> done;
      case Reply.Acked acked -> acked;
      case Reply.Reported reported -> reported;
      case Reply.TooFewPeers tooFew -> tooFew;
      case Reply.Queued queued -> queued;
      case Reply.Fetched fetched -> fetched;
      case Reply.Stored stored -> stored;
      case Reply.Responding responding -> responding;
      case Reply.Supply supply -> supply;
      case Reply.UnknownChannel(var channel) -> throw new UnknownChannelException(channel);
      case Reply.UnusableConfig(var channel, String detail) ->
          throw new IllegalArgumentException(
              "the configuration of channel '" + channel + "' cannot be used: " + detail);
      case Reply.TrustUnchanged(var channel, String detail) ->
          throw new IllegalArgumentException(
              "the configuration of channel '" + channel + "' cannot be used: " + detail,
              new AdapterException(detail));
      case Reply.ForkedBlock(var channel, long number, String detail) ->
          throw new ForkedBlockException(channel, number, detail + CAUSES_OF_FORKS);
      case Reply.Disconnected(var peer) ->
          throw new IllegalStateException("no link to peer " + peer);
      case Reply.TooManyWaiting(int waiting) ->
          throw new RejectedExecutionException(
              waiting + " calls are already waiting: wait for the stages that they returned");
    };
  }

  /** Returns a reply as the type that its command produces. Any other type is a bug. */
  static <R extends Reply> R expect(Class<R> type, Reply reply) {
    if (!type.isInstance(reply)) {
      throw new IllegalStateException(
          "the node replied with %s instead of %s"
              .formatted(reply.getClass().getSimpleName(), type.getSimpleName()));
    }
    return type.cast(reply);
  }

  /** Fails a command because the node has stopped. */
  private void fail(long ticket) {
    Pending pending = waiting.remove(ticket);
    if (pending != null) {
      pending.onEnd().run();
      pending.stage().completeExceptionally(stopped());
    }
  }

  /**
   * Fails all pending commands because the node has stopped. Their dependent stages run on other
   * threads, so one that blocks cannot keep the remaining commands from failing.
   */
  void failAll() {
    dependents.release();
    for (long ticket : List.copyOf(waiting.keySet())) {
      try {
        failures.execute(() -> fail(ticket));
      } catch (OutOfMemoryError noThread) {
        fail(ticket);
      }
    }
    failures.release();
    failures.awaitTasks(Deadline.after(FAILURE_TIMEOUT));
  }

  /** See {@link CallbackPool#stopWaitingForCaller}. */
  void stopWaitingForCaller() {
    failures.stopWaitingForCaller();
  }

  static IllegalStateException stopped() {
    return new IllegalStateException("the node has stopped");
  }
}
