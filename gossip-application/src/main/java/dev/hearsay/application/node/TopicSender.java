// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.TopicMessage.Kind;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Sends the events and questions of all topics as acknowledged messages, and reports who has
 * handled each one. Owned by the node loop.
 *
 * <p>Each member of a topic has its own queue. A message leaves that queue once the member has
 * fewer than {@value #WINDOW} unacknowledged messages, and its block queue is less than half full.
 * A member that acknowledges nothing for {@link #SILENCE} is no longer waited for, except for the
 * questions that it already has. Its next acknowledgment ends that state. The callers limit the
 * number of waiting messages.
 */
final class TopicSender {
  static final int WINDOW = 32;
  static final Duration SILENCE = Duration.ofSeconds(5);

  /** Long enough for a full window and the slowest handler that is never silent. */
  private static final Duration ACK_TIMEOUT = SILENCE.multipliedBy(WINDOW);

  /** The interval for checking deadlines and room while a result is open. */
  private static final Duration TICK = Duration.ofMillis(20);

  private final Connections connections;
  private final ChannelState channels;
  private final TopicAudience audience;
  private final LongSupplier tokens;
  private final Scheduler<Input.TimerDue> timers;
  private final OutputBuffer outputs;
  private final Map<Route, Outbox> outboxes = new LinkedHashMap<>();
  private final Map<Long, Copy> unacknowledged = new HashMap<>();
  private final SequencedSet<Outbox> mayAdvance = new LinkedHashSet<>();
  private boolean isTicking;

  private record Route(TopicMessage.Name topic, PkiId member) {}

  /** One member's messages in one topic. It exists while any is waiting or unacknowledged. */
  private static final class Outbox {
    private final Route route;
    private final Queue<Copy> waiting = new ArrayDeque<>();

    /** The copies that have been sent, and whose outcome has not been reported. */
    private final Set<Copy> awaited = new LinkedHashSet<>();

    private int inFlight;
    private long progressNanos;

    Outbox(Route route, Now now) {
      this.route = route;
      this.progressNanos = now.elapsedNanos();
    }
  }

  /** One call of the application. */
  private record Call(
      long ticket,
      Command.SendToTopic command,
      long beganNanos,
      Set<ValidatedIdentity> open,
      Map<ValidatedIdentity, Bytes> answers,
      Map<ValidatedIdentity, String> failures) {

    Kind kind() {
      return command.message().kind();
    }

    /** An event has no deadline, so a burst can take as long as its slowest member needs. */
    boolean isOverdue(Now now) {
      return kind() != Kind.EVENT && now.hasPassed(command.timeout(), beganNanos);
    }
  }

  /** A call's message for one member. */
  private static final class Copy {
    private final Call call;
    private final Outbox outbox;
    private final ValidatedIdentity member;
    private final PeerAddress address;
    private Bytes answer = Bytes.EMPTY;

    Copy(Call call, Outbox outbox, ValidatedIdentity member, PeerAddress address) {
      this.call = call;
      this.outbox = outbox;
      this.member = member;
      this.address = address;
    }
  }

  TopicSender(
      Connections connections,
      ChannelState channels,
      TopicAudience audience,
      LongSupplier tokens,
      Scheduler<Input.TimerDue> timers,
      OutputBuffer outputs) {
    this.connections = connections;
    this.channels = channels;
    this.audience = audience;
    this.tokens = tokens;
    this.timers = timers;
    this.outputs = outputs;
  }

  void send(long ticket, Command.SendToTopic command, Now now) {
    ChannelId channel = command.channel();
    if (audience.hasLeft(channel)) {
      outputs.unknownChannel(ticket, channel);
      return;
    }
    Map<ValidatedIdentity, PeerAddress> targets = audience.recipients(channel, command.only());
    Call call =
        new Call(
            ticket,
            command,
            now.elapsedNanos(),
            new LinkedHashSet<>(targets.keySet()),
            new LinkedHashMap<>(),
            new LinkedHashMap<>());
    replyIfComplete(call);
    targets.forEach((member, address) -> {
      Route route = new Route(command.message().topic(), member.pkiId());
      Outbox outbox = outboxes.computeIfAbsent(route, _ -> new Outbox(route, now));
      outbox.waiting.add(new Copy(call, outbox, member, address));
      advance(outbox, now);
      if (now.hasPassed(SILENCE, outbox.progressNanos)) {
        expire(outbox, now);
      }
    });
    tickIfNeeded();
  }

  // ---- Sending

  /** Uses the room that acknowledgments have made. Called at the end of each step. */
  void advance(Now now) {
    while (!mayAdvance.isEmpty()) {
      advance(mayAdvance.removeFirst(), now);
    }
  }

  private void advance(Outbox outbox, Now now) {
    while (!outbox.waiting.isEmpty() && hasRoom(outbox)) {
      transmit(outbox.waiting.remove(), now);
    }
    if (outbox.waiting.isEmpty() && outbox.inFlight == 0) {
      outboxes.remove(outbox.route, outbox);
    }
  }

  /** Private data needs acknowledgments too, and frozen members must not stop the others. */
  private boolean hasRoom(Outbox outbox) {
    return outbox.inFlight < (connections.hasRoomForAcks() ? WINDOW : 1)
        && connections.hasRoomForBlocks(outbox.route.member());
  }

  private void transmit(Copy copy, Now now) {
    long token = tokens.getAsLong();
    unacknowledged.put(token, copy);
    copy.outbox.inFlight++;
    copy.outbox.awaited.add(copy);
    Command.SendToTopic command = copy.call.command();
    ChannelId channel = command.channel();
    if (audience.hasLeft(channel)) {
      end(token, "this node has left the channel");
      return;
    }
    Consumer<Now> send =
        at ->
            connections.sendAcked(
                copy.address, token, command.message().write(0, token), ACK_TIMEOUT, at);
    Runnable onDrop = () -> end(token, Send.NOT_CLEARED);
    channels.sendIfCleared(
        channel, copy.member.pkiId(), command.dataBytes(), SILENCE, send, onDrop, now);
  }

  // ---- Results

  /** Handles an answer, which also acknowledges its question. */
  void answered(TopicMessage.Received answer, Now now) {
    Copy copy = unacknowledged.get(answer.token());
    if (copy != null && copy.member.pkiId().equals(answer.raw().from().peer().pkiId())) {
      copy.answer = answer.message().data();
      connections.takeAsAcknowledgment(answer.raw(), now);
    }
  }

  /** Handles the outcome of an acknowledged send, if it is a topic's. */
  void acknowledged(long token, String error, Now now) {
    Copy copy = unacknowledged.get(token);
    if (copy != null) {
      copy.outbox.progressNanos = now.elapsedNanos();
      end(token, error);
    }
  }

  private void end(long token, String error) {
    Copy copy = unacknowledged.remove(token);
    if (copy != null) {
      copy.outbox.inFlight--;
      mayAdvance.add(copy.outbox);
      if (copy.outbox.awaited.remove(copy)) {
        report(copy, error);
      }
    }
  }

  private void report(Copy copy, String error) {
    Call call = copy.call;
    if (error.isEmpty()) {
      call.answers().put(copy.member, copy.answer);
    } else if (!error.equals(TopicMessage.NO_SUCH_TOPIC)) {
      call.failures().put(copy.member, error);
    }
    call.open().remove(copy.member);
    replyIfComplete(call);
  }

  private void replyIfComplete(Call call) {
    if (call.open().isEmpty()) {
      outputs.reply(
          call.ticket(), new Reply.Reported(new TopicReport(call.answers(), call.failures())));
    }
  }

  // ---- Time

  /** Sends what has found room, and gives up on what is overdue. */
  void tick(Now now) {
    isTicking = false;
    for (Outbox outbox : List.copyOf(outboxes.values())) {
      expire(outbox, now);
      advance(outbox, now);
    }
    tickIfNeeded();
  }

  private void expire(Outbox outbox, Now now) {
    boolean isSilent = now.hasPassed(SILENCE, outbox.progressNanos);
    for (Copy copy : List.copyOf(outbox.awaited)) {
      if (copy.call.isOverdue(now) || (isSilent && copy.call.kind() != Kind.QUESTION)) {
        outbox.awaited.remove(copy);
        report(copy, "timed out");
      }
    }
    for (Copy copy : List.copyOf(outbox.waiting)) {
      if (isSilent || copy.call.isOverdue(now)) {
        outbox.waiting.remove(copy);
        report(copy, "not sent, because the member has not kept up");
      }
    }
  }

  private void tickIfNeeded() {
    if (!isTicking && !outboxes.isEmpty()) {
      isTicking = true;
      timers.schedule(TICK, new Input.TopicsDue());
    }
  }
}
