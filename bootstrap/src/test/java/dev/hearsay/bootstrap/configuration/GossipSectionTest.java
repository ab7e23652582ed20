// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.channel.ChannelSettings;
import dev.hearsay.domain.connection.ConnectionSettings.Dialing;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.emitter.EmitterSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class GossipSectionTest extends ConfigFixture {
  private static final NodeSettings DEFAULTS = NodeSettings.defaults();

  /** Every period is a tenth of the default, except for {@code publishCertPeriod}. */
  private static final String TEN_TIMES_FASTER =
      """
      peer:
        gossip:
          aliveTimeInterval: 500ms
          maxPropagationBurstLatency: 1ms
          pullInterval: 400ms
          digestWaitTime: 100ms
          requestWaitTime: 150ms
          responseWaitTime: 200ms
          publishStateInfoInterval: 400ms
          requestStateInfoInterval: 400ms
          membershipTrackerInterval: 500ms
          election: {leaderAliveThreshold: 1s}
      """;

  private NodeSettings read(String yaml) {
    return config.read(yaml).node();
  }

  /** Ignores the records of which timeouts were set, because the reader sets them all. */
  private static void assertSameValues(Record actual, Record expected) {
    assertThat(actual)
        .usingRecursiveComparison()
        .ignoringFields(
            "isExpirationSet", "isReconnectSet", "isMemorySet", "isTtlSet", "blocks.isTtlSet")
        .isEqualTo(expected);
  }

  @Test
  void withoutConfigurationTheDefaultsOfANodeApply() {
    NodeSettings settings = read("peer: {}");

    assertSameValues(settings.discovery(), DEFAULTS.discovery());
    assertThat(settings.push()).isEqualTo(DEFAULTS.push());
    assertThat(settings.trust()).isEqualTo(DEFAULTS.trust());
    assertSameValues(settings.channels(), DEFAULTS.channels());
    assertThat(settings.service()).isEqualTo(DEFAULTS.service());
    assertThat(settings.connections())
        .usingRecursiveComparison()
        .ignoringFields("dialing", "links.window")
        .isEqualTo(DEFAULTS.connections());
    assertThat(settings.connections().links().window()).isEqualTo(20);
  }

  @Test
  void dialTimeoutIncludesAMinuteInTheQueue() {
    assertThat(read("peer: {}").connections().dialing())
        .isEqualTo(
            DEFAULTS.connections().dialing().with(dials -> dials.timeout = seconds(10 + 60)));
  }

  @Test
  void timesWithoutAKeyFollowTheConfiguredTimesThatTheyDependOn() {
    NodeSettings fast = read(TEN_TIMES_FASTER);

    assertSameValues(fast.discovery(), DEFAULTS.discovery().faster(10));
    assertThat(fast.trust().pull()).isEqualTo(DEFAULTS.trust().pull().faster(10));
    assertThat(fast.channels().publishStateInfoInterval()).isEqualTo(Duration.ofMillis(400));
    assertThat(fast.channels().announcement())
        .isEqualTo(DEFAULTS.channels().announcement().faster(10));
    assertSameValues(fast.channels().blocks(), DEFAULTS.channels().blocks().faster(10));
    assertThat(fast.connections().dialing().firstBackOff())
        .isEqualTo(DEFAULTS.connections().dialing().firstBackOff().dividedBy(10));
    assertThat(fast.connections().dialing().longestBackOff()).isEqualTo(Duration.ofMillis(2_500));
  }

  @Test
  void everyConfiguredValueReachesItsSetting() {
    NodeSettings settings =
        read(
            """
            hearsay: {blockStoreBytes: 24, maxUnpushedBytes: 25}
            peer:
              gossip:
                aliveTimeInterval: 1s
                aliveExpirationTimeout: 2s
                reconnectInterval: 3s
                maxConnectionAttempts: 4
                msgExpirationFactor: 5
                publishCertPeriod: 6s
                maxPropagationBurstLatency: 7ms
                maxPropagationBurstSize: 8
                propagateIterations: 9
                propagatePeerNum: 10
                pullInterval: 60s
                pullPeerNum: 11
                digestWaitTime: 12s
                requestWaitTime: 13s
                responseWaitTime: 14s
                dialTimeout: 15s
                connTimeout: 16s
                recvBuffSize: 17
                sendBuffSize: 18
                publishStateInfoInterval: 19s
                requestStateInfoInterval: 20s
                membershipTrackerInterval: 21s
                maxBlockCountToStore: 23
                election: {leaderAliveThreshold: 22s}
            """);

    DiscoverySettings discovery = settings.discovery();
    assertThat(
            List.of(
                discovery.aliveTimeInterval(),
                discovery.aliveExpirationTimeout(),
                discovery.reconnectInterval(),
                discovery.publishCertPeriod(),
                discovery.pullInterval()))
        .containsExactly(seconds(1), seconds(2), seconds(3), seconds(6), seconds(60));
    assertThat(
            List.of(
                discovery.maxConnectionAttempts(),
                discovery.msgExpirationFactor(),
                discovery.pullPeerNum()))
        .containsExactly(4, 5, 11);
    assertThat(settings.push().emitter())
        .isEqualTo(EmitterSettings.of(9, 8, Duration.ofMillis(7), 1_000));
    assertThat(settings.push().propagatePeerNum()).isEqualTo(10);
    assertThat(settings.trust().pull().pull().pullPeerNum()).isEqualTo(11);
    assertThat(settings.trust().pull().pull().digestWaitTime()).isEqualTo(seconds(12));
    assertThat(settings.trust().pull().pull().requestWaitTime()).isEqualTo(seconds(13));
    assertThat(settings.trust().pull().pull().responseWaitTime()).isEqualTo(seconds(14));
    assertThat(settings.connections().handshakeTimeout()).isEqualTo(seconds(16));
    assertThat(settings.connections().links().window()).isEqualTo(17);
    assertThat(settings.connections().lanes().messages()).isEqualTo(18);
    Dialing dialing = settings.connections().dialing();
    assertThat(dialing.timeout()).isEqualTo(seconds(2 * (15 + 16) + 60));
    assertThat(settings.service().unpushed().bytes()).isEqualTo(25);
    ChannelSettings channels = settings.channels();
    assertThat(channels.publishStateInfoInterval()).isEqualTo(seconds(19));
    assertThat(channels.unknownChannelMemory()).isEqualTo(seconds(1900));
    assertThat(channels.requestStateInfoInterval()).isEqualTo(seconds(20));
    assertThat(channels.membershipTrackerInterval()).isEqualTo(seconds(21));
    assertThat(channels.leadershipMemory()).isEqualTo(seconds(220));
    assertThat(channels.sweepInterval()).isEqualTo(seconds(300));
    assertThat(channels.pullPeerNum()).isEqualTo(11);
    assertThat(channels.blocks().pull().digestWaitTime()).isEqualTo(seconds(12));
    assertThat(channels.blocks().store()).isEqualTo(new BlockSettings.Store(24, seconds(6000), 23));
  }

  @Test
  void expirationAndReconnectFollowTheAliveIntervalUnlessConfigured() {
    DiscoverySettings derived = read("peer: {gossip: {aliveTimeInterval: 300ms}}").discovery();
    DiscoverySettings configured =
        read("peer: {gossip: {aliveExpirationTimeout: 9s, reconnectInterval: 7s}}").discovery();

    assertThat(derived.aliveExpirationTimeout()).isEqualTo(Duration.ofMillis(1_500));
    assertThat(derived.reconnectInterval()).isEqualTo(Duration.ofMillis(1_500));
    assertThat(configured.aliveExpirationTimeout()).isEqualTo(seconds(9));
    assertThat(configured.reconnectInterval()).isEqualTo(seconds(7));
  }

  @Test
  void backOffIsNeverLongerThanADay() {
    assertThat(
            read("peer: {gossip: {reconnectInterval: 720h}}")
                .connections()
                .dialing()
                .longestBackOff())
        .isEqualTo(Duration.ofDays(1));
  }

  @Test
  void strategyForBlocksIsOneOfTheAdapters() {
    assertThat(config.read("hearsay: {dissemination: flood}").adapters().dissemination())
        .isEqualTo("flood");
    assertThat(config.read("peer: {}").adapters().dissemination()).isEqualTo("prefix-tree");
  }

  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  @Test
  void requestsAreAwaitedLongerThanDigestsWhereOldFilesSayOtherwise() {
    PeerSettings settings =
        config.read("peer: {gossip: {digestWaitTime: 1s, requestWaitTime: 1s}}");

    assertThat(settings.node().trust().pull().pull().requestWaitTime())
        .isEqualTo(Duration.ofMillis(1500));
  }
}
