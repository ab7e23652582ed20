// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class InteractiveNetworkTest {
  private static final Duration FORMED = Duration.ofSeconds(3);

  private final InteractiveNetwork network = started("seed=7");

  private static InteractiveNetwork started(String script) {
    InteractiveNetwork created = new InteractiveNetwork(Script.parse(script), new ProtobufCodec());
    created.start();
    return created;
  }

  private void run(int seconds) {
    network.run(Duration.ofSeconds(seconds));
  }

  /** The heights without repetition. */
  private Set<Long> heights() {
    return Set.copyOf(network.heights().values());
  }

  /** How many living members each running node knows. */
  private List<Integer> alive() {
    return network.simulation().nodes().stream()
        .filter(SimulatedNode::isRunning)
        .map(node -> node.view().alive().size())
        .distinct()
        .toList();
  }

  @Test
  @Tag("smoke")
  void publishedBlockReachesAllNodesOfAllOrganizations() {
    network.act("orgs", "2");
    network.run(FORMED);

    network.act("publish", "org2-peer3");
    run(1);

    assertThat(network.heights()).hasSize(16);
    assertThat(heights()).containsExactly(2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "pause", "publish"})
  void scriptRepeatsTwoActionsOfTheSameMoment(String second) {
    network.run(FORMED);
    network.act("cut", "org1-peer0");
    network.act(second, "org1-peer0");
    run(1);

    InteractiveNetwork repeated = started(network.script().toString());
    repeated.run(network.simulation().elapsed());

    assertThat(repeated.simulation().traceHash()).isEqualTo(network.simulation().traceHash());
  }

  @Test
  void nodeThatWasStoppedFetchesWhatItMissed() {
    network.run(FORMED);
    network.act("stop", "org1-peer2");
    network.act("publish", "org1-peer0");
    run(1);
    network.act("start", "org1-peer2");

    run(20);

    assertThat(heights()).containsExactly(2L);
  }

  @Test
  void sidesOfACutNetworkHaveTheirOwnBlocksUntilItHeals() {
    network.run(FORMED);
    network.act("cut", "org1-peer0,org1-peer1,org1-peer2,org1-peer3");
    network.act("publish", "org1-peer0");
    run(1);

    assertThat(network.heights()).containsEntry("org1-peer3", 2L).containsEntry("org1-peer4", 1L);
    assertThat(network.cutOff()).hasSize(4);

    network.act("heal", "");
    run(40);

    assertThat(heights()).containsExactly(2L);
    assertThat(network.cutOff()).isEmpty();
  }

  @Test
  void forgedHeartbeatIsRefusedByAllWhoGetIt() {
    Set<String> refusing = new HashSet<>();
    network
        .simulation()
        .listen(
            new SimulationListener() {
              @Override
              public void emitted(SimulatedNode node, GossipEvent event) {
                if (event instanceof GossipEvent.Rejected rejected
                    && rejected.reason() == Rejection.BAD_SIGNATURE) {
                  refusing.add(node.name());
                }
              }
            });
    network.run(FORMED);

    network.act("forge", "org1-peer5");
    run(1);

    assertThat(refusing).hasSize(7).doesNotContain("org1-peer0");
  }

  @Test
  void settingsOfNodesChangeWithoutLosingBlocks() {
    network.run(FORMED);
    network.act("publish", "org1-peer0");
    run(1);

    network.act("strategy", "fabric-push");
    network.act("heartbeat", "1s");
    network.act("hidden", "1");
    run(3);

    assertThat(network.settings()).containsEntry("heartbeat", "1s").containsEntry("timeout", "5s");
    assertThat(heights()).containsExactly(2L);
    assertThat(alive()).containsExactly(7);
  }

  @Test
  void networkGrowsAndShrinks() {
    network.run(FORMED);
    network.act("nodes", "10");
    run(3);
    assertThat(alive()).containsExactly(9);

    network.act("nodes", "4");
    run(3);
    assertThat(alive()).containsExactly(3);

    network.act("nodes", "5");
    run(3);
    assertThat(alive()).containsExactly(4);
  }

  @Test
  void lostMessagesDoNotArrive() {
    network.run(FORMED);
    network.act("loss", "100");
    network.act("publish", "org1-peer0");
    run(1);

    assertThat(network.heights()).containsEntry("org1-peer0", 2L).containsEntry("org1-peer1", 1L);
  }

  @Test
  void bandwidthLimitAppliesToLaterNodesAndCanBeLifted() {
    InteractiveNetwork limited = started("0s=nodes:2&0s=bandwidth:1&0s=size:512&0s=orgs:2");
    limited.run(FORMED);
    limited.act("publish", "org2-peer0");
    limited.run(Duration.ofSeconds(2));
    assertThat(limited.heights()).containsEntry("org2-peer1", 1L);

    limited.act("bandwidth", "0");
    limited.run(Duration.ofSeconds(1));

    assertThat(limited.heights()).containsEntry("org2-peer1", 2L);
  }

  @Test
  void scriptRepeatsTheRun() {
    network.run(Duration.ofNanos(2_999_123_456L));
    network.act("publish", "org1-peer3");
    network.run(Duration.ofMillis(17));
    network.act("stop", "org1-peer3");
    network.act("loss", "20");
    network.run(Duration.ofMillis(1_500));
    network.act("delay", "0.2s");
    network.run(Duration.ofMillis(983));

    InteractiveNetwork repeated = started(network.script().toString());
    repeated.run(network.simulation().elapsed());

    assertThat(network.script())
        .hasToString(
            "seed=7&3s=publish:org1-peer3&3.017s=stop:org1-peer3&3.017s=loss:20&4.517s=delay:0.2s");
    assertThat(repeated.script()).isEqualTo(network.script());
    assertThat(repeated.simulation().traceHash()).isEqualTo(network.simulation().traceHash());
  }

  @Test
  void whoActsEndsTheScript() {
    InteractiveNetwork played = started("seed=7&1s=stop:org1-peer1&2s=stop:org1-peer2");
    played.run(Duration.ofMillis(1_500));
    assertThat(played.planned()).isEqualTo(1);

    played.act("start", "org1-peer1");
    played.run(Duration.ofSeconds(1));

    assertThat(played.script()).hasToString("seed=7&1s=stop:org1-peer1&1.5s=start:org1-peer1");
    assertThat(played.heights()).hasSize(8);
  }

  @ParameterizedTest
  @CsvSource({
    "start, org1-peer0, is already running",
    "stop, nobody, there is no node called 'nobody'",
    "cut, 'org1-peer0,nobody', there is no node called 'nobody'",
    "nodes, 1000, nodes: '1000' is not a number from 2 to 32",
    "loss, much, loss: 'much' is not a number from 0 to 100",
    "fanout, 0, fanout: '0' is not a number from 1 to 32",
    "size, 9999, size: '9999' is not a number from 1 to 2048",
    "bandwidth, -1, bandwidth: '-1' is not a number from 0 to 10000",
    "timeout, 1s, cannot be simulated",
    "strategy, magic, magic",
    "delay, 5, '''5'' is not a time such as 2.5s'",
    "dance, '', '''dance'' is not one of publish, stop'",
  })
  void impossibleActionsChangeNothing(String action, String value, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> network.act(action, value))
        .withMessageContaining(message);

    assertThat(network.script()).hasToString("seed=7");
    assertThat(network.heights()).hasSize(8);
  }
}
