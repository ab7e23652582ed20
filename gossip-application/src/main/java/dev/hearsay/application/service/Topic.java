// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.node.TopicMessage;
import dev.hearsay.application.node.TopicMessage.Kind;
import dev.hearsay.application.node.TopicReport;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Sends events and questions to the other nodes that have opened the same {@linkplain
 * GossipService#topic topic}, its <i>members</i>. A message travels one hop, at most once, to the
 * members that this node knows at that moment. Thread-safe.
 *
 * <p><b>Bursts.</b> The slowest member sets the pace, and blocks have priority. A call blocks, and
 * ignores interrupts, while 256 earlier events, or 256 earlier questions, are incomplete. A
 * question's timeout begins after that wait. Handlers may send a further 16 MiB without blocking,
 * so that two members do not wait for each other. Beyond that, they can block each other, which
 * counts as silence. If a member confirms nothing for five seconds, its events and unsent questions
 * are reported as failures until it responds again, so it delays the other members only once.
 *
 * <p>An event, a question or an answer has at most 64 KiB. A larger argument causes an {@link
 * IllegalArgumentException}, and a larger answer counts as a failure of the handler.
 */
public final class Topic implements AutoCloseable {
  private static final int MAX_INCOMPLETE = 256;
  private static final int MAX_KIBIBYTES_OF_HANDLERS = 16 << 10;

  /** Bound while a handler of any topic is running. */
  private static final ScopedValue<Boolean> IN_HANDLER = ScopedValue.newInstance();

  /** How often {@link #awaitMembers} asks, and how long it waits for the answers. */
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private final TopicMessage.Name name;
  private final CommandSender commands;
  private final Subscription<Output.ToTopic> messages;
  private final Runnable onClose;
  private final Semaphore roomForEvents = new Semaphore(MAX_INCOMPLETE, /* fair= */ true);
  private final Semaphore roomForQuestions = new Semaphore(MAX_INCOMPLETE, /* fair= */ true);
  private final Semaphore roomForHandlers = new Semaphore(MAX_KIBIBYTES_OF_HANDLERS);
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private final CountDownLatch closing = new CountDownLatch(1);

  /** The application's code for the messages from other members. */
  record Handlers(
      BiConsumer<ValidatedIdentity, Bytes> onEvent,
      BiFunction<ValidatedIdentity, Bytes, Bytes> onQuestion) {}

  Topic(TopicMessage.Name name, Handlers handlers, NodeApi node, Runnable onClose) {
    this.name = name;
    this.commands = node.commands;
    this.onClose = onClose;
    this.messages = node.subscriptions.openTopic(name);
    messages.consume(message ->
        ScopedValue.where(IN_HANDLER, true).run(() -> handle(message, handlers, node.commands)));
  }

  private static void handle(Output.ToTopic in, Handlers handlers, CommandSender commands) {
    Bytes answer = Bytes.EMPTY;
    boolean hasFailed = true;
    try {
      Bytes data = in.message().data();
      if (in.message().kind() == Kind.EVENT) {
        handlers.onEvent().accept(in.from(), data);
      } else {
        answer = requireFits("answer", handlers.onQuestion().apply(in.from(), data));
      }
      hasFailed = false;
    } catch (RuntimeException thrown) {
      String topic = in.message().topic().text();
      throw new IllegalStateException(
          "topic '%s': %s".formatted(topic, CallbackFailure.printable(thrown)), thrown);
    } finally {
      commands.send(new Command.Handled(in.subscription(), answer, hasFailed));
    }
  }

  /**
   * Sends an event to all other members.
   *
   * @return a stage that says which members have handled the event, which may be none
   */
  public CompletionStage<TopicReport> broadcast(Bytes event) {
    return send(Kind.EVENT, requireFits("event", event), PkiId.NONE, Duration.ZERO);
  }

  /**
   * Asks all other members.
   *
   * @return a stage that completes once all members have answered or failed, or after the timeout
   */
  public CompletionStage<TopicReport> askAll(Bytes question, Duration timeout) {
    return ask(question, PkiId.NONE, timeout);
  }

  /**
   * Asks one member.
   *
   * @return a stage with the answer. It fails with {@link NoAnswerException} if that node is not a
   *     member, its handler throws, or the timeout expires
   */
  public CompletionStage<Bytes> ask(ValidatedIdentity member, Bytes question, Duration timeout) {
    Arguments.requireComplete("member", member);
    return ask(question, member.pkiId(), timeout)
        .thenApply(report ->
            report.answers().values().stream()
                .findFirst()
                .orElseThrow(() -> new NoAnswerException(name.text(), member, report)));
  }

  private CompletionStage<TopicReport> ask(Bytes question, PkiId only, Duration timeout) {
    Arguments.requirePresent("timeout", timeout);
    Require.positive("timeout", timeout);
    Duration limited = timeout.compareTo(NodeApi.MAX_DURATION) < 0 ? timeout : NodeApi.MAX_DURATION;
    return send(Kind.QUESTION, requireFits("question", question), only, limited);
  }

  /**
   * Waits until at least that many other members accept this node's messages, and returns them.
   *
   * @throws TimeoutException if there are too few members
   */
  public List<ValidatedIdentity> awaitMembers(int count, Duration timeout)
      throws InterruptedException, TimeoutException {
    Arguments.requirePresent("timeout", timeout);
    Require.that(count >= 0, "count", count, "be 0 or more");
    Deadline deadline = Deadline.after(timeout);
    while (true) {
      long wait = Math.min(deadline.remainingNanos(), PROBE_TIMEOUT.toNanos());
      Duration patience = Duration.ofNanos(Math.max(wait, PROBE_INTERVAL.toNanos()));
      TopicReport report =
          Await.result(send(Kind.PROBE, Bytes.EMPTY, PkiId.NONE, patience), NodeApi.MAX_DURATION);
      int found = report.recipients().size();
      if (found >= count) {
        return List.copyOf(report.recipients());
      }
      if (deadline.remainingNanos() <= 0) {
        throw new TimeoutException(
            "only %s of %s members have topic '%s'".formatted(found, count, name.text()));
      }
      var _ = closing.await(PROBE_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private CompletionStage<TopicReport> send(Kind kind, Bytes data, PkiId only, Duration timeout) {
    requireOpen();
    Runnable freeRoom = takeRoom(kind, data);
    requireOpen();
    Command command = new Command.SendToTopic(new TopicMessage(kind, name, data), only, timeout);
    return commands
        .request(command, freeRoom)
        .thenApply(reply -> CommandSender.expect(Reply.Reported.class, reply).report());
  }

  /** A probe needs no room, because its caller waits for the result. */
  private Runnable takeRoom(Kind kind, Bytes data) {
    if (kind == Kind.PROBE) {
      return () -> {};
    }
    int kibibytes = 1 + (data.length() >> 10);
    if (IN_HANDLER.isBound() && roomForHandlers.tryAcquire(kibibytes)) {
      return () -> roomForHandlers.release(kibibytes);
    }
    Semaphore room = kind == Kind.EVENT ? roomForEvents : roomForQuestions;
    room.acquireUninterruptibly();
    return room::release;
  }

  private void requireOpen() {
    if (isClosed.get()) {
      throw new IllegalStateException("topic '%s' is closed".formatted(name.text()));
    }
  }

  private static Bytes requireFits(String name, Bytes data) {
    Arguments.requirePresent(name, data);
    if (data.length() > TopicMessage.MAX_BYTES) {
      throw new IllegalArgumentException(
          "%s of %s bytes; a topic carries at most %s"
              .formatted(name, data.length(), TopicMessage.MAX_BYTES));
    }
    return data;
  }

  /**
   * Leaves the topic, which can then be opened again. Unhandled messages are reported to their
   * senders as failures, and earlier calls still complete. Blocked and later calls throw {@link
   * IllegalStateException}. This method does not wait for a running handler.
   */
  @Override
  public void close() {
    if (!isClosed.getAndSet(true)) {
      messages.close();
      closing.countDown();
      roomForEvents.release(Integer.MAX_VALUE / 2); // Wakes all blocked callers.
      roomForQuestions.release(Integer.MAX_VALUE / 2);
      onClose.run();
    }
  }
}
