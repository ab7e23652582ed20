// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.startup;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelSnapshot;
import dev.hearsay.peer.channel.Heights;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a node's channels to its {@link Readiness}, and logs each transition. Call {@link
 * #observe} about once a second, from one thread at a time. The other methods are thread-safe.
 */
@InternalApi
public final class ReadinessMonitor implements InlineListener {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** How much later than the previous observation a connection attempt may have begun. */
  private static final Duration OBSERVATION_LAG = Duration.ofSeconds(1);

  private final Readiness readiness = new Readiness();
  private final Map<ChannelLifecycle, Source> sources = new HashMap<>();
  private final Duration connectTimeout;

  /** The nodes that have answered at bootstrap endpoints since the last observation. */
  private final Queue<PkiId> bootstrapPeers = new ConcurrentLinkedQueue<>();

  private boolean mayStartFirst;
  private volatile List<String> problems = readiness.problems();

  /**
   * Creates a monitor that has not observed anything yet.
   *
   * @param connectTimeout the time after which a delivery fails unless its orderer has responded
   * @param mayStartFirst whether other nodes may be waiting for this node to become ready. This
   *     also becomes true when the node reaches itself at a bootstrap endpoint
   */
  public ReadinessMonitor(Duration connectTimeout, boolean mayStartFirst) {
    this.connectTimeout = connectTimeout;
    this.mayStartFirst = mayStartFirst;
  }

  @Override
  public void on(GossipEvent event) {
    if (event instanceof GossipEvent.SeedReached seed && seed.kind() == SeedKind.BOOTSTRAP) {
      bootstrapPeers.add(seed.peer());
    }
  }

  /** Returns the reasons why the node is not ready, or an empty list if it is. */
  public List<String> problems() {
    return problems;
  }

  /** Examines all channels, after the {@link StallDetector} has done so. */
  public void observe(List<ChannelLifecycle> channels, List<Stall> stalls, NodeView node, Now now) {
    while (!bootstrapPeers.isEmpty()) {
      mayStartFirst |= bootstrapPeers.remove().equals(node.self().pkiId());
    }
    sources.keySet().retainAll(Set.copyOf(channels));
    channels.forEach(
        channel -> sources.computeIfAbsent(channel, first -> new Source(first.snapshot(), now)));
    List<String> awaited =
        sources.entrySet().stream()
            .flatMap(each -> each.getValue().problem(each.getKey().snapshot(), node, now).stream())
            .sorted()
            .toList();
    Optional<Readiness.Transition> change =
        readiness.observe(
            Heights.of(node), awaited, stalls.stream().map(Stall::describePublicly).toList(), now);
    problems = readiness.problems();
    change.ifPresent(this::log);
  }

  private void log(Readiness.Transition transition) {
    switch (transition) {
      case CAUGHT_UP -> LOG.info("the node is ready: it has caught up with its channels");
      case STALLED -> LOG.info("the node is no longer ready: {}", String.join("; ", problems));
      case RECOVERED -> LOG.info("the node is ready again: no channel is stalled");
    }
  }

  /** The source of one channel's blocks. */
  private final class Source {
    private final long firstHeight;

    /** The last time that the node was not connected, or connecting, to an orderer. */
    private long disconnectedNanos;

    Source(ChannelSnapshot channel, Now now) {
      this.firstHeight = channel.position().height();
      this.disconnectedNanos = now.elapsedNanos();
    }

    /** Returns what a starting node still has to wait for. */
    Optional<String> problem(ChannelSnapshot channel, NodeView node, Now now) {
      if (!channel.hasOrderers() && !channel.isSetToFetch()) {
        return Optional.empty();
      }
      boolean hasGrown = channel.position().height() != firstHeight;
      Optional<String> unreached = unreached(channel, node, now);
      return channel
          .ordererLag()
          .or(() -> hasGrown ? Optional.empty() : unreached)
          .map(problem -> "channel '" + channel.channel() + "' " + problem);
    }

    /**
     * A leader depends on an orderer, and a follower on a peer. A candidate does not know its
     * source yet, but it wins if it hears from no peer, so it never waits for a node that has not
     * started. An orderer sends nothing on an idle channel, so a connection that has outlasted the
     * connect timeout is enough.
     */
    private Optional<String> unreached(ChannelSnapshot channel, NodeView node, Now now) {
      if (!channel.hasOrderers()) {
        return Optional.of("has no orderer to try");
      }
      DeliveryView delivery = channel.delivery().orElse(null);
      if (delivery == null || !delivery.isConnected()) {
        disconnectedNanos = now.elapsedNanos();
      }
      if (delivery != null) {
        return delivery.blocks() > 0
                || now.hasPassed(connectTimeout.plus(OBSERVATION_LAG), disconnectedNanos)
            ? Optional.empty()
            : Optional.of("has not heard from an orderer yet");
      }
      if (channel.isCandidate()) {
        return Optional.of("has not elected a leader yet");
      }
      ChannelId name = channel.channel();
      return mayStartFirst || node.channel(name).filter(view -> !view.peers().isEmpty()).isPresent()
          ? Optional.empty()
          : Optional.of("has not heard from a peer yet");
    }
  }
}
