// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.node.TrustSettings;
import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.channel.AnnouncementSettings;
import dev.hearsay.domain.channel.ChannelSettings;
import dev.hearsay.domain.connection.ConnectionSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.identity.CertStoreSettings;
import dev.hearsay.domain.pull.PullSettings;
import dev.hearsay.domain.routing.PushSettings;
import java.time.Duration;

/**
 * Reads a node's timing settings and limits from {@code peer.gossip} and {@code hearsay}.
 *
 * <p>Limits that have no configuration key use the defaults of their settings record. A duration
 * that has no key is derived as a fraction or multiple of a related configurable duration. If the
 * configurable duration has its default value, so does the derived one.
 *
 * <p>The records validate their values and throw an {@link IllegalArgumentException} that
 * identifies the invalid value.
 */
final class GossipSection {
  private static final Duration LONGEST_BACK_OFF = Duration.ofDays(1);
  private static final Duration DIAL_QUEUE_TIME = Duration.ofMinutes(1);

  private final ConfigValues values;
  private final PullTimes pullTimes;

  GossipSection(ConfigValues values) {
    this.values = values;
    this.pullTimes = PullTimes.read(values);
  }

  NodeSettings read() {
    return new NodeSettings(
        connections(),
        discovery(),
        push(),
        TrustSettings.defaults()
            .withPull(
                CertStoreSettings.defaults()
                    .withPull(pull(PullSettings.defaults(), pullInterval().dividedBy(8)))),
        channels(),
        service(),
        features());
  }

  private FeatureSettings features() {
    return FeatureSettings.defaults()
        .with(settings -> {
          settings.compresses = values.isOn(PeerKeys.COMPRESSION);
          settings.startsListed = values.get(PeerKeys.LIST_IN_SERVICE_DISCOVERY);
        });
  }

  private DiscoverySettings discovery() {
    return DiscoverySettings.defaults()
        .with(settings -> {
          settings.aliveTimeInterval = values.get(PeerKeys.ALIVE_INTERVAL);
          settings.aliveExpirationTimeout = aliveExpiration();
          settings.reconnectInterval = reconnectInterval();
          settings.maxConnectionAttempts = values.get(PeerKeys.MAX_CONNECTION_ATTEMPTS);
          settings.msgExpirationFactor = values.get(PeerKeys.MESSAGE_EXPIRATION_FACTOR);
          settings.publishCertPeriod = values.get(PeerKeys.PUBLISH_CERT_PERIOD);
          settings.pullInterval = pullInterval();
          settings.pullPeerNum = values.get(PeerKeys.PULL_PEERS);
          settings.responseTimeout =
              shorter(settings.responseTimeout, aliveExpiration().dividedBy(5));
        });
  }

  /** Neither value yields, because this node or its peers would then look dead. */
  private Duration aliveExpiration() {
    Duration interval = values.get(PeerKeys.ALIVE_INTERVAL);
    Duration timeout = values.find(PeerKeys.ALIVE_EXPIRATION).orElse(interval.multipliedBy(5));
    if (timeout.compareTo(interval) <= 0) {
      throw values.invalid(
          PeerKeys.ALIVE_EXPIRATION,
          "members would look dead between two heartbeats, because "
              + values.describe(PeerKeys.ALIVE_INTERVAL),
          "use a longer time than that, or remove the setting");
    }
    return timeout;
  }

  private Duration reconnectInterval() {
    return values.find(PeerKeys.RECONNECT_INTERVAL).orElseGet(this::aliveExpiration);
  }

  private Duration pullInterval() {
    return pullTimes.interval();
  }

  private ConnectionSettings connections() {
    return ConnectionSettings.defaults()
        .with(settings -> {
          settings.handshakeTimeout = values.get(PeerKeys.CONNECTION_TIMEOUT);
          settings.links =
              settings.links.with(links -> links.window = values.get(PeerKeys.RECEIVE_BUFFER));
          settings.lanes =
              new ConnectionSettings.Lanes(
                  values.get(PeerKeys.SEND_BUFFER),
                  settings.lanes.lightBytes(),
                  settings.lanes.blockBytes());
          settings.dialing = dialing(settings.dialing);
        });
  }

  /**
   * Derives the dial settings. A dial consists of a ping and a handshake, each of which may take up
   * to the configured time. If many nodes share a process, the dial may first have to wait in the
   * transport's queue.
   */
  private ConnectionSettings.Dialing dialing(ConnectionSettings.Dialing defaults) {
    Duration longest = shorter(reconnectInterval(), LONGEST_BACK_OFF);
    return defaults.with(dialing -> {
      dialing.timeout =
          values
              .get(PeerKeys.DIAL_TIMEOUT)
              .plus(values.get(PeerKeys.CONNECTION_TIMEOUT))
              .multipliedBy(2)
              .plus(DIAL_QUEUE_TIME);
      dialing.firstBackOff = shorter(dialing.firstBackOff, longest.dividedBy(100));
      dialing.longestBackOff = longest;
    });
  }

  /**
   * Reads the push settings. The strategy is an adapter, so it is created later with the other
   * adapters.
   */
  private PushSettings push() {
    int burstSize = values.get(PeerKeys.BURST_SIZE);
    return new PushSettings(
        PushSettings.defaults().strategy(),
        values.get(PeerKeys.PROPAGATE_PEERS),
        EmitterSettings.of(
            values.get(PeerKeys.PROPAGATE_ITERATIONS),
            burstSize,
            values.get(PeerKeys.BURST_LATENCY),
            Math.max(EmitterSettings.defaults().maxPending(), burstSize)));
  }

  private PullSettings pull(PullSettings defaults, Duration earlyRoundGap) {
    return defaults.with(settings -> {
      settings.pullInterval = pullInterval();
      settings.pullPeerNum = values.get(PeerKeys.PULL_PEERS);
      settings.digestWaitTime = pullTimes.digestWait();
      settings.requestWaitTime = pullTimes.requestWait();
      settings.responseWaitTime = pullTimes.responseWait();
      settings.earlyRoundGap = shorter(settings.earlyRoundGap, earlyRoundGap);
    });
  }

  private ChannelSettings channels() {
    Duration publishInterval = values.get(PeerKeys.PUBLISH_STATE_INFO);
    Duration requestInterval = values.get(PeerKeys.REQUEST_STATE_INFO);
    return ChannelSettings.defaults()
        .with(settings -> {
          settings.publishStateInfoInterval = publishInterval;
          settings.requestStateInfoInterval = requestInterval;
          settings.pullPeerNum = values.get(PeerKeys.PULL_PEERS);
          settings.earlyRequestGap =
              shorter(settings.earlyRequestGap, requestInterval.dividedBy(8));
          settings.membershipTrackerInterval = values.get(PeerKeys.MEMBERSHIP_TRACKER);
          settings.sweepInterval = pullInterval().multipliedBy(5);
          settings.leadershipMemory = values.get(PeerKeys.LEADER_ALIVE_THRESHOLD).multipliedBy(10);
          settings.unknownChannelMemory = publishInterval.multipliedBy(100);
          settings.announcement = announcement(publishInterval);
          settings.blocks = blocks();
        });
  }

  private static AnnouncementSettings announcement(Duration publishInterval) {
    AnnouncementSettings defaults = AnnouncementSettings.defaults();
    return new AnnouncementSettings(
        shorter(defaults.minDelay(), publishInterval.dividedBy(40)),
        shorter(defaults.maxDelay(), publishInterval.dividedBy(10)),
        shorter(defaults.gap(), publishInterval.dividedBy(8)),
        defaults.redundancy());
  }

  private BlockSettings blocks() {
    return BlockSettings.defaults()
        .with(settings -> {
          settings.pull = pull(settings.pull, pullInterval().dividedBy(20));
          settings.gapTimeout = shorter(settings.gapTimeout, pullInterval().dividedBy(40));
          settings.store =
              new BlockSettings.Store(
                  values.get(PeerKeys.BLOCK_STORE_BYTES),
                  pullInterval().multipliedBy(PullTimes.INTERVALS_PER_TTL),
                  values.get(PeerKeys.MAX_BLOCK_COUNT));
        });
  }

  private ServiceSettings service() {
    ServiceSettings defaults = ServiceSettings.defaults();
    return defaults.withUnpushed(
        new Load(defaults.unpushed().items(), values.get(PeerKeys.MAX_UNPUSHED_BYTES)));
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
