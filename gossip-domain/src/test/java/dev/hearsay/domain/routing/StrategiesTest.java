// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import static dev.hearsay.domain.routing.RoutingFixture.TRADE;
import static dev.hearsay.domain.routing.RoutingFixture.block;
import static dev.hearsay.domain.routing.RoutingFixture.outgoing;
import static dev.hearsay.domain.routing.RoutingFixture.targets;
import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.pki;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Randomness;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StrategiesTest {

  private static final EmitterSettings USUAL =
      new EmitterSettings(2, 8, Duration.ofMillis(20), 50, 9_000);

  private final RoutingFixture network = new RoutingFixture();

  private List<PeerMessage> spread(DisseminationStrategy strategy, OutgoingMessage... blocks) {
    return strategy.selectTargets(List.of(blocks), network.alive(), RoutingFixture.randomness());
  }

  private record OwnNode(PkiId self, PushSettings settings) implements PushingNode {
    @Override
    public boolean isInTree(ChannelId channel, PkiId peer) {
      return false;
    }

    @Override
    public boolean getsManyCopies(ChannelId channel) {
      return false;
    }
  }

  private static DisseminationStrategy create(PushSettings settings) {
    return settings.strategyProvider().create(new OwnNode(pki("self"), settings));
  }

  @Test
  void prefixTreeIsTheDefault() {
    assertThat(PushSettings.defaults().strategy()).isEqualTo("prefix-tree");
  }

  @Test
  void fabricPushHasFabricsValuesUnlessOthersAreSet() {
    assertThat(create(PushSettings.defaults().withStrategy("fabric-push")))
        .isEqualTo(new FabricPush(3, EmitterSettings.defaults()));
  }

  @Test
  void fabricPushSelectsOtherPeersForEachBatch() {
    network.join(ORG1, "a", "b", "c", "d", "e", "f", "g", "h");
    Randomness randomness = RoutingFixture.randomness();
    Set<String> reached = new LinkedHashSet<>();
    for (int i = 0; i < 30; i++) {
      List<OutgoingMessage> batch = List.of(outgoing(block(TRADE, i)));
      List<PeerMessage> copies =
          new FabricPush(3, USUAL).selectTargets(batch, network.alive(), randomness);
      assertThat(targets(copies)).hasSize(3);
      reached.addAll(targets(copies));
    }

    assertThat(reached).hasSize(8);
  }

  @Test
  void floodSendsBlocksToAllButTheirSender() {
    network.join(ORG1, "a", "b", "c", "d", "e");
    OutgoingMessage own = outgoing(block(TRADE, 1));
    OutgoingMessage relayed = outgoing(block(TRADE, 2), "c");

    assertThat(targets(spread(new Flood(USUAL), own))).containsExactly("a", "b", "c", "d", "e");
    assertThat(targets(spread(new Flood(USUAL), relayed))).containsExactly("a", "b", "d", "e");
  }

  @Test
  void floodDoesNotBatchAndKeepsTheBounds() {
    EmitterSettings batching = new Flood(USUAL).batching();

    assertThat(batching).isEqualTo(new EmitterSettings(1, 1, Duration.ofMillis(20), 50, 9_000));
  }

  @Test
  void strategySelectsAmongPeersOfTheChannel() {
    network.join(ORG1, "a", "b", "c", "idle");
    network.channel(TRADE, ORG1).withPeers("a", "b", "c");

    assertThat(targets(network.route(new Flood(USUAL), 1, outgoing(block(TRADE, 1)))))
        .containsExactly("a", "b", "c");
  }

  @Test
  void everyNameCreatesTheStrategyOfThatName() {
    Map<String, Class<?>> classes = new LinkedHashMap<>();
    for (String name : PushSettings.strategies()) {
      PushSettings settings = PushSettings.defaults().withStrategy(name);
      assertThat(settings.strategyProvider().name()).isEqualTo(name);
      classes.put(name, create(settings).getClass());
    }

    assertThat(classes)
        .containsExactly(
            entry("prefix-tree", PrefixTreePush.class),
            entry("prefix-tree-whole", PrefixTreePush.class),
            entry("fabric-push", FabricPush.class),
            entry("flood", Flood.class));
  }

  @Test
  void unknownNameIsRejectedWithTheKnownOnes() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PushSettings.defaults().withStrategy("floood"))
        .withMessageContaining("'floood'")
        .withMessageContaining("[prefix-tree, prefix-tree-whole, fabric-push, flood]");
  }

  @Test
  void negativePeerNumberIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new PushSettings("flood", -1, USUAL))
        .withMessageContaining("propagatePeerNum is -1");
  }
}
