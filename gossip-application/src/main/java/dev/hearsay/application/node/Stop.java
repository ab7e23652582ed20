// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.discovery.Discovery;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.identity.CertStore;
import dev.hearsay.domain.identity.IdentityMapper;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.routing.PushGossip;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The use case of {@code close}, which stops a node after its messages have left, or when a timeout
 * expires.
 *
 * <p>The node keeps working until its queues are empty. It then stops its components and finishes
 * its links. A transport buffers what is written to it, so only the end of a finished link shows
 * that the messages have arrived. A frozen peer never ends its link, which is why a node that has
 * sent nothing recently does not wait at all.
 */
final class Stop {

  /** How long a message may remain in the transport's buffers after it has left the queues. */
  private static final Duration IN_TRANSIT = Duration.ofSeconds(2);

  /** A leader sends small messages even when it is idle, so they delay its stop only briefly. */
  private static final Duration LEADERSHIP_TIMEOUT = Duration.ofMillis(100);

  private enum Phase {
    RUNNING,
    EMPTYING_QUEUES,
    FINISHING_LINKS,
    STOPPED
  }

  private final ChannelOrder order;
  private final ChannelState channels;
  private final Discovery discovery;
  private final CertStore certStore;
  private final IdentityMapper identities;
  private final PushGossip push;
  private final Connections connections;
  private final Scheduler<Input.TimerDue> timers;
  private final Set<LinkId> finishing = new HashSet<>();
  private Phase phase = Phase.RUNNING;
  private @Nullable Now lastData;
  private @Nullable Now lastLeadership;

  Stop(
      ChannelOrder order,
      ChannelState channels,
      Discovery discovery,
      CertStore certStore,
      IdentityMapper identities,
      PushGossip push,
      Connections connections,
      Scheduler<Input.TimerDue> timers) {
    this.order = order;
    this.channels = channels;
    this.discovery = discovery;
    this.certStore = certStore;
    this.identities = identities;
    this.push = push;
    this.connections = connections;
    this.timers = timers;
  }

  /** Records that the application has sent a message, or that a transfer has made progress. */
  void sentData(Now now) {
    lastData = now;
  }

  /** Records that the application has gossiped a message. */
  void gossiped(Content content, Now now) {
    if (content instanceof Content.LeadershipMessage) {
      lastLeadership = now;
    } else {
      lastData = now;
    }
  }

  /** Begins to stop the node, which takes no longer than {@code timeout}. */
  void begin(Duration timeout, Now now) {
    Duration wait = timeToWait(timeout, now);
    if (wait.isZero()) {
      stopNow(now);
    } else if (phase == Phase.RUNNING) {
      phase = Phase.EMPTYING_QUEUES;
      timers.schedule(wait, new Input.StopDue());
    }
  }

  private Duration timeToWait(Duration timeout, Now now) {
    if (isWithin(IN_TRANSIT, lastData, now)
        || connections.unsentBytes() > 0
        || channels.isSendingBlocks()
        || order.hasWaiting()) {
      return timeout;
    }
    if (isWithin(LEADERSHIP_TIMEOUT, lastLeadership, now)) {
      return timeout.compareTo(LEADERSHIP_TIMEOUT) < 0 ? timeout : LEADERSHIP_TIMEOUT;
    }
    return Duration.ZERO;
  }

  private static boolean isWithin(Duration age, @Nullable Now then, Now now) {
    return then != null && !now.hasPassed(age, then.elapsedNanos());
  }

  /** Moves on to the next phase if the current one is complete. Called at the end of each step. */
  void advance(Now now) {
    if (phase == Phase.EMPTYING_QUEUES && areQueuesEmpty()) {
      stopComponents(now);
      finishing.addAll(connections.closingLinks());
      phase = Phase.FINISHING_LINKS;
    }
    if (phase == Phase.FINISHING_LINKS && finishing.isEmpty()) {
      phase = Phase.STOPPED;
    }
  }

  private boolean areQueuesEmpty() {
    return !order.hasWaiting()
        && push.holdsOnlyHeartbeats()
        && !channels.isSendingBlocks()
        && !connections.hasMessagesForReachablePeers();
  }

  /** Handles an input that arrives after the components have stopped. */
  void receive(Input input, Now now) {
    switch (input) {
      case Input.LinkDown down -> finishing.remove(down.link());
      case Input.StopDue _ -> stopNow(now);
      case Input.Commanded(long _, Command.Stop(Duration timeout)) when timeout.isZero() ->
          stopNow(now);
      default -> {}
    }
  }

  /** Stops the node without waiting for anything. */
  void stopNow(Now now) {
    if (areComponentsRunning()) {
      stopComponents(now);
    }
    phase = Phase.STOPPED;
  }

  /** Stops the components that generate messages, and then those that transmit messages. */
  private void stopComponents(Now now) {
    channels.stop(now);
    discovery.stop(now);
    certStore.stop();
    identities.stop();
    push.stop();
    connections.stop(now);
  }

  boolean areComponentsRunning() {
    return phase == Phase.RUNNING || phase == Phase.EMPTYING_QUEUES;
  }

  boolean hasStopped() {
    return phase == Phase.STOPPED;
  }
}
