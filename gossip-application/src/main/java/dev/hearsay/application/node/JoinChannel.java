// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.discovery.Discovery;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The use case of {@code joinChan}, which joins a channel or applies a newer configuration to it.
 *
 * <p>The crypto and transport adapters must trust the channel's organizations before the channel
 * handles their messages. They parse certificates on another thread, so a join takes two steps of
 * the node loop: {@link #begin}, and then {@link #accepted} or {@link #refused}, which {@link
 * GossipNode} calls with their answer. In between, the channel's later commands wait.
 */
final class JoinChannel {
  private final ChannelState channels;
  private final ChannelOrder order;
  private final TrustUpdates trust;
  private final Discovery discovery;
  private final Connections connections;
  private final Revalidate revalidate;
  private final Subscribe subscribe;
  private final LeaveChannel leave;
  private final OutputBuffer outputs;
  private final GossipMetrics metrics;

  /** The channels whose first join is running. They count toward the limit in call order. */
  private final Set<ChannelId> reserved = new HashSet<>();

  JoinChannel(
      ChannelState channels,
      ChannelOrder order,
      TrustUpdates trust,
      Discovery discovery,
      Connections connections,
      Revalidate revalidate,
      Subscribe subscribe,
      LeaveChannel leave,
      OutputBuffer outputs,
      GossipMetrics metrics) {
    this.channels = channels;
    this.order = order;
    this.trust = trust;
    this.discovery = discovery;
    this.connections = connections;
    this.revalidate = revalidate;
    this.subscribe = subscribe;
    this.leave = leave;
    this.outputs = outputs;
    this.metrics = metrics;
  }

  /** Checks that the node may join, and passes the configuration to the adapters. */
  void begin(long ticket, ChannelConfig config, boolean mayBeRemoved) {
    Optional<String> error =
        channels
            .validate(config, reserved.size())
            .or(() -> channels.validateMembership(config).filter(_ -> !mayBeRemoved));
    if (error.isPresent()) {
      reject(ticket, config, error.get());
      return;
    }
    if (!channels.isJoined(config.channel())) {
      reserved.add(config.channel());
    }
    order.pause(config.channel());
    trust.accept(ticket, config);
  }

  /** Applies a configuration that the adapters have accepted. It may have revoked identities. */
  void accepted(long ticket, ChannelConfig config, Now now) {
    revalidate.afterConfiguring(config.channel(), now);
    // Validate again, because the node has handled other inputs since the join began.
    Optional<String> error = channels.validate(config);
    if (error.isEmpty()) {
      channels.configure(config, now);
      connections.makeRoomFor(channels.views().size());
      discovery.replaceAnchors(config.channel(), anchorPeersOf(config), now);
      subscribe.applyBackpressure(config.channel(), now);
      outputs.done(ticket);
    } else {
      reject(ticket, config, error.get());
      leave.endTrustUnlessJoined(config.channel(), now);
    }
    end(config.channel(), now);
  }

  /** Ends a join whose configuration an adapter has refused, or has failed to apply. */
  void refused(Input.ConfigRefused refusal, Now now) {
    ChannelConfig config = refusal.config();
    if (refusal.isAdapterFailure()) {
      report(config, refusal.detail());
      outputs.reply(refusal.ticket(), new Reply.TrustUnchanged(config.channel(), refusal.detail()));
    } else {
      reject(refusal.ticket(), config, refusal.detail());
    }
    end(config.channel(), now);
  }

  private void end(ChannelId channel, Now now) {
    trust.completed();
    reserved.remove(channel);
    order.resume(channel, now);
  }

  private void reject(long ticket, ChannelConfig config, String detail) {
    report(config, detail);
    outputs.reply(ticket, new Reply.UnusableConfig(config.channel(), detail));
  }

  private void report(ChannelConfig config, String detail) {
    metrics.on(new GossipEvent.ChannelConfigRefused(config.channel(), config.sequence(), detail));
  }

  /** Returns the peers that discovery contacts to find the channel's organizations. */
  private static List<Seed.Anchor> anchorPeersOf(ChannelConfig config) {
    List<Seed.Anchor> anchors = new ArrayList<>();
    for (ChannelConfig.Organization organization : config.applicationOrgs()) {
      for (Endpoint anchor : organization.anchors()) {
        anchors.add(new Seed.Anchor(anchor, organization.org()));
      }
    }
    return anchors;
  }
}
