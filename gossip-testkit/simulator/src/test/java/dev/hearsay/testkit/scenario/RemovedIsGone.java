// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.invariant.Invariant;
import dev.hearsay.testkit.invariant.ViolationReporter;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Checks each node against the channel configurations that the node itself has applied.
 *
 * <ul>
 *   <li>The node reports only listed anchor peers as unavailable, and does not dial an endpoint
 *       that is neither listed nor used by a node.
 *   <li>Its channel peers belong to the channel's organizations, and a channel's messages go only
 *       to those organizations.
 *   <li>It keeps no identity or member of an organization with which it shares no channel, and
 *       sends nothing to such an organization.
 * </ul>
 */
final class RemovedIsGone extends Invariant {

  /** The time that a node has for messages that were queued, and for checks that had begun. */
  private static final Duration GRACE = Duration.ofSeconds(3);

  private final Simulation simulation;
  private final List<ChannelId> channels;
  private final BiFunction<ChannelId, Long, ChannelConfig> history;
  private final Map<Joined, ChannelConfig> applied = new HashMap<>();

  /** The end of the grace period of each organization that a node's channel has lost. */
  private final Map<Removed, Duration> graceEnds = new HashMap<>();

  private record Joined(SimulatedNode node, ChannelId channel) {}

  private record Removed(Joined from, OrgId org) {}

  /**
   * Creates the invariant.
   *
   * @param history looks up a channel's configuration by its sequence number
   */
  RemovedIsGone(
      Simulation simulation,
      List<ChannelId> channels,
      BiFunction<ChannelId, Long, ChannelConfig> history,
      ViolationReporter reporter) {
    super("what a configuration removes is gone", reporter);
    this.simulation = simulation;
    this.channels = channels;
    this.history = history;
  }

  @Override
  public void stopped(SimulatedNode node) {
    applied.keySet().removeIf(joined -> joined.node().equals(node));
    graceEnds.keySet().removeIf(removed -> removed.from().node().equals(node));
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    switch (event) {
      case GossipEvent.ChannelConfigured(ChannelId channel, long sequence) -> {
        Joined joined = new Joined(node, channel);
        retire(joined, GRACE);
        applied.put(joined, history.apply(channel, sequence));
      }
      case GossipEvent.ChannelLeft(ChannelId channel) ->
          retire(new Joined(node, channel), farewell().plus(GRACE));
      case GossipEvent.SeedUnavailable seed
          when seed.kind() == GossipEvent.SeedKind.ANCHOR && !isListed(node, seed.endpoint()) ->
          report(node, "reported the anchor peer " + seed.endpoint());
      case GossipEvent.DialStarted(Endpoint endpoint)
          when !isListed(node, endpoint) && !isUsed(endpoint) ->
          report(node, "dialed " + endpoint);
      default -> {}
    }
  }

  private Duration farewell() {
    return simulation.settings().node().channels().farewellTime();
  }

  private void retire(Joined joined, Duration grace) {
    Duration end = simulation.elapsed().plus(grace);
    orgsOf(joined).forEach(org -> graceEnds.put(new Removed(joined, org.org()), end));
    applied.remove(joined);
  }

  @Override
  public void sent(SentMessage sent) {
    SimulatedNode node = sent.sender();
    OrgId org = simulation.node(sent.receiver()).org();
    String what = "sent " + sent.receiver() + " a " + sent.content().getClass().getSimpleName();
    if (!(sent.content() instanceof Content.ConnEstablish) && !isTrusted(node, org)) {
      report(node, what);
    }
    channelOf(sent)
        .filter(channel -> !sent.isWithinOrg() && !isAllowed(new Joined(node, channel), org))
        .filter(channel -> !isFarewell(sent.content(), node))
        .ifPresent(channel -> report(node, what + " of " + channel));
  }

  /** A node that has left a channel keeps telling the channel's former organizations so. */
  private boolean isFarewell(Content content, SimulatedNode sender) {
    return switch (content) {
      case Content.StateInfo info -> info.pkiId().equals(sender.pkiId()) && hasLeft(sender, info);
      case Content.StateInfoSnapshot(List<Envelope> elements) ->
          elements.stream()
              .map(simulation.codec()::decode)
              .allMatch(element ->
                  element instanceof Decoded.Value<SignedMessage>(var message)
                      && isFarewell(message.content(), sender));
      default -> false;
    };
  }

  private boolean hasLeft(SimulatedNode node, Content.StateInfo info) {
    return channelOf(info.pkiId(), info.channelMac())
        .filter(channel -> !applied.containsKey(new Joined(node, channel)))
        .isPresent();
  }

  private Optional<ChannelId> channelOf(SentMessage sent) {
    return switch (sent.content()) {
      case Content.StateInfo info -> channelOf(info.pkiId(), info.channelMac());
      case Content.StateInfoPullRequest request ->
          channelOf(sent.sender().pkiId(), request.channelMac());
      default -> Optional.of(sent.message().message().channel()).filter(channels::contains);
    };
  }

  private Optional<ChannelId> channelOf(PkiId author, Bytes mac) {
    return channels.stream().filter(each -> ChannelMac.of(author, each).equals(mac)).findAny();
  }

  /** Checks what a running node currently holds. */
  void check(SimulatedNode node) {
    NodeView view = node.view();
    Stream.concat(
            view.identities().stream().map(ValidatedIdentity::pkiId),
            Stream.concat(view.alive().stream(), view.dead().stream()).map(NetworkMember::pkiId))
        .map(this::nodeOf)
        .filter(known -> !isTrusted(node, known.org()))
        .forEach(known -> report(node, "still knows " + known.name()));
    for (ChannelView channel : view.channels()) {
      channel.peers().stream()
          .map(peer -> nodeOf(peer.member().pkiId()))
          .filter(peer -> !contains(new Joined(node, channel.channel()), peer.org()))
          .forEach(peer -> report(node, "lists " + peer.name() + " in " + channel.channel()));
    }
  }

  private SimulatedNode nodeOf(PkiId peer) {
    return simulation.nodes().stream()
        .filter(node -> node.pkiId().equals(peer))
        .findAny()
        .orElseThrow();
  }

  private Stream<Organization> orgsOf(Joined joined) {
    return Optional.ofNullable(applied.get(joined)).stream()
        .flatMap(each -> each.applicationOrgs().stream());
  }

  private boolean contains(Joined joined, OrgId org) {
    return orgsOf(joined).anyMatch(each -> each.org().equals(org));
  }

  private boolean isAllowed(Joined joined, OrgId org) {
    Duration end = graceEnds.getOrDefault(new Removed(joined, org), Duration.ZERO);
    return contains(joined, org) || simulation.elapsed().compareTo(end) < 0;
  }

  private boolean isTrusted(SimulatedNode node, OrgId org) {
    return node.org().equals(org)
        || channels.stream().anyMatch(channel -> isAllowed(new Joined(node, channel), org));
  }

  private boolean isListed(SimulatedNode node, Endpoint anchor) {
    return channels.stream()
        .flatMap(channel -> orgsOf(new Joined(node, channel)))
        .anyMatch(org -> org.anchors().contains(anchor));
  }

  private boolean isUsed(Endpoint endpoint) {
    return SimulatedNode.isInternal(endpoint)
        || simulation.nodes().stream()
            .anyMatch(node -> node.self().externalEndpoint().equals(endpoint));
  }

  private void report(SimulatedNode node, String what) {
    report(node.name() + " " + what, node.name());
  }
}
