// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.TrustSettings;
import dev.hearsay.domain.channel.ChannelSettings;
import dev.hearsay.domain.connection.ConnectionSettings;
import dev.hearsay.domain.connection.ConnectionSettings.Lanes;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.identity.IdentitySettings;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.memory.MemoryNetwork;

/**
 * Node settings with default timers, but with resource limits so low that a ten-node network
 * reaches them. For larger networks, the limits are raised only as far as needed to hold all
 * members.
 */
final class TightSettings {

  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int QUEUE_BYTES = 64 * KIB;
  private static final int BLOCKS_PER_MESSAGE = 100;
  private static final int SMALLEST_ORG = 5;
  private static final int SMALLEST_NETWORK = 24;

  private TightSettings() {}

  /** Returns the maximum message size that nodes accept, given the block size. */
  static int largestMessage(int blockBytes) {
    long bytes = (long) BLOCKS_PER_MESSAGE * blockBytes;
    return Math.clamp(bytes, MIB, MemoryNetwork.DEFAULT_LARGEST_MESSAGE);
  }

  /** Returns whether one block fills a queue, so that a burst spreads as if links were slow. */
  static boolean throttles(int blockBytes) {
    return blockBytes > QUEUE_BYTES;
  }

  /** Returns the node settings for a network of the given size. */
  static NodeSettings of(ScenarioSettings.Size size) {
    int members = Math.max(SMALLEST_NETWORK, 2 * size.nodes());
    NodeSettings usual = NodeSettings.defaults();
    return new NodeSettings(
        connections(usual.connections()),
        discovery(usual.discovery(), Math.max(SMALLEST_ORG, size.largestOrg())),
        push(usual.push()),
        trust(usual.trust(), members),
        channels(usual.channels(), members),
        usual.service().withUnread(new Load(20, QUEUE_BYTES)),
        usual.features());
  }

  private static ConnectionSettings connections(ConnectionSettings usual) {
    return usual.withLanes(new Lanes(20, QUEUE_BYTES, QUEUE_BYTES)).withMaxPendingAcks(16);
  }

  private static DiscoverySettings discovery(DiscoverySettings usual, int members) {
    return usual.withLimits(
        usual
            .limits()
            .with(limits -> {
              limits.maxMembersPerOrg = members;
              limits.maxReportedDead = 4;
              limits.maxTombstones = 6;
              limits.maxQuestions = 24;
            }));
  }

  private static PushSettings push(PushSettings usual) {
    EmitterSettings emitter = usual.emitter();
    return new PushSettings(
        usual.strategy(),
        usual.propagatePeerNum(),
        EmitterSettings.of(emitter.iterations(), emitter.burstSize(), emitter.latency(), 20));
  }

  private static TrustSettings trust(TrustSettings usual, int members) {
    IdentitySettings identities = usual.identities();
    return new TrustSettings(
        new IdentitySettings(
            identities.usageThreshold(),
            members,
            identities.maxIdentityBytes(),
            identities.maxTotalBytes()),
        usual.pull(),
        usual.checks());
  }

  private static ChannelSettings channels(ChannelSettings usual, int members) {
    return usual.withLimits(
        usual
            .limits()
            .with(limits -> {
              limits.maxStateInfos = members;
              limits.maxUnknownStateInfos = 8;
            }));
  }
}
