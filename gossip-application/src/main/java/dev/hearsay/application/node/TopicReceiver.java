// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.TopicMessage.Kind;
import dev.hearsay.application.node.TopicMessage.Received;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.discovery.Discovery;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Passes the members' events and questions to the application's open topics, and responds once the
 * handler has returned. Each topic has its own limit on unhandled messages. Owned by the node loop.
 */
final class TopicReceiver {
  private final TopicAudience audience;
  private final Load limit;
  private final Connections connections;
  private final ChannelState channels;
  private final Discovery discovery;
  private final Rejections rejections;
  private final OutputBuffer outputs;
  private final Map<TopicMessage.Name, Inbox> byName = new HashMap<>();
  private final Map<Long, Inbox> bySubscription = new HashMap<>();

  /** The responses that wait for room. Each still counts toward its topic's limit. */
  private final Map<PkiId, Queue<Response>> unsent = new LinkedHashMap<>();

  private record Response(Inbox inbox, Received to, Command.Handled result) {
    PkiId recipient() {
      return to.raw().from().peer().pkiId();
    }
  }

  /** An open topic. Its handler gets the messages one at a time, oldest first. */
  private record Inbox(
      Command.OpenTopic topic, Queue<Received> unhandled, FairShares<PkiId> shares) {}

  TopicReceiver(
      TopicAudience audience,
      Load limit,
      Connections connections,
      ChannelState channels,
      Discovery discovery,
      Rejections rejections,
      OutputBuffer outputs) {
    this.audience = audience;
    this.limit = limit;
    this.connections = connections;
    this.channels = channels;
    this.discovery = discovery;
    this.rejections = rejections;
    this.outputs = outputs;
  }

  void open(Command.OpenTopic topic) {
    // A member whose link was reset may send a second window.
    var shares = new FairShares<PkiId>(limit.items(), 2 * TopicSender.WINDOW, limit.bytes());
    Inbox inbox = new Inbox(topic, new ArrayDeque<>(), shares);
    byName.put(topic.name(), inbox);
    bySubscription.put(topic.subscription(), inbox);
    discovery.advertiseSoon(HeartbeatFlags.HAS_TOPICS);
  }

  /** Closes the subscription's topic, if it has one, and ends its senders' wait. */
  void close(long subscription, Now now) {
    Inbox inbox = bySubscription.remove(subscription);
    if (inbox != null) {
      byName.remove(inbox.topic().name(), inbox);
      inbox.unhandled().forEach(each -> acknowledge(each, "the topic has been closed", now));
    }
  }

  void receive(Received received, Now now) {
    TopicMessage message = received.message();
    ValidatedIdentity sender = received.raw().from().peer();
    int bytes = received.raw().signed().weight();
    Inbox inbox = byName.get(message.topic());
    if (inbox == null || audience.hasLeft(message.topic().channel())) {
      acknowledge(received, TopicMessage.NO_SUCH_TOPIC, now);
    } else if (!audience.admits(sender, message.topic().channel())) {
      reject(received, Rejection.NOT_ELIGIBLE, "the sender is not a known member", now);
    } else if (message.kind() == Kind.PROBE) {
      acknowledge(received, "", now);
    } else if (!inbox.shares().permits(sender.pkiId(), 1, bytes)) {
      reject(received, Rejection.SUBSCRIBER_FULL, "too many messages are unhandled", now);
    } else {
      inbox.shares().add(sender.pkiId(), bytes);
      inbox.unhandled().add(received);
      audience.heardFrom(sender.pkiId());
      outputs.accept(new Output.ToTopic(inbox.topic().subscription(), sender, message));
    }
  }

  /** Counts a message that no handler gets, and tells its sender why. */
  void reject(Received received, Rejection reason, String detail, Now now) {
    rejections.add(reason, received.raw().from(), "a topic's message: " + detail);
    acknowledge(received, detail, now);
  }

  /** Queues the response to a topic's oldest message, whose handler has returned or thrown. */
  void handled(Command.Handled result) {
    Inbox inbox = bySubscription.get(result.subscription());
    if (inbox == null) {
      return;
    }
    Response response = new Response(inbox, inbox.unhandled().remove(), result);
    unsent.computeIfAbsent(response.recipient(), _ -> new ArrayDeque<>()).add(response);
  }

  /** Sends the responses that have room. Called at the end of each step. */
  void advance(Now now) {
    if (unsent.isEmpty()) {
      return;
    }
    unsent.forEach((peer, responses) -> {
      while (!responses.isEmpty() && connections.hasRoomForResponses(peer)) {
        send(responses.remove(), now);
      }
    });
    unsent.values().removeIf(Queue::isEmpty);
  }

  private void send(Response response, Now now) {
    Inbox inbox = response.inbox();
    Received received = response.to();
    Command.Handled result = response.result();
    PkiId sender = response.recipient();
    inbox.shares().remove(sender, received.raw().signed().weight());
    if (result.hasFailed() || received.message().kind() == Kind.EVENT) {
      acknowledge(received, result.hasFailed() ? "the handler has failed" : "", now);
      return;
    }
    // An update may have excluded the sender while the handler was running.
    ChannelId channel = inbox.topic().name().channel();
    Runnable onDrop = () -> acknowledge(received, Send.NOT_CLEARED, now);
    if (audience.hasLeft(channel)) {
      onDrop.run();
      return;
    }
    GossipMessage answer =
        new TopicMessage(Kind.ANSWER, inbox.topic().name(), result.answer())
            .write(received.raw().signed().message().nonce(), received.token());
    Consumer<Now> send = at -> connections.respond(received.raw().from(), answer, at);
    channels.sendIfCleared(channel, sender, result.dataBytes(), Duration.ZERO, send, onDrop, now);
  }

  private void acknowledge(Received received, String error, Now now) {
    connections.acknowledge(received.raw(), error, now);
  }
}
