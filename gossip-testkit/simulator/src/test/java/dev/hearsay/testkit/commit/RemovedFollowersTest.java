// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Followed channels whose organization is removed, in a network without orderers or full nodes. */
@Tag("slow")
final class RemovedFollowersTest {

  /** One node of the first organization, and two of the second, of which one is internal. */
  private static final class Network {
    final Simulation simulation;
    final OrderedChain chain;
    final FollowedMember staying;
    final FollowedMember edge;
    final FollowedMember internal;

    Network(long seed) {
      simulation = Networks.empty(seed);
      staying = new FollowedMember(simulation, simulation.add("staying", ORG1));
      edge = new FollowedMember(simulation, simulation.add("edge", ORG2));
      internal = new FollowedMember(simulation, simulation.addInvisible("internal", ORG2));
      Map<OrgId, List<Endpoint>> anchors = new LinkedHashMap<>();
      anchors.put(ORG1, List.of(Simulation.externalEndpoint("staying")));
      anchors.put(ORG2, List.of(Simulation.externalEndpoint("edge")));
      chain =
          new OrderedChain(
              simulation.authority(), ChannelId.of("mychannel"), anchors, /* omitsLast= */ false);
      List.of(staying, edge, internal).forEach(this::start);
      simulation.run(Duration.ofSeconds(20));
    }

    void start(FollowedMember member) {
      member.node.start();
      if (member == internal) {
        simulation.bootstrap(internal.node, edge.node);
      }
      OrderedChain.Join genesis = chain.joinBlock(0);
      member.follow(genesis.config().withBlock(genesis.block()), GapPolicy.waitForEveryBlock());
    }

    void publish(FollowedMember writer, Kind... kinds) {
      for (Kind kind : kinds) {
        chain.add(kind, BlockContent.random(100));
        var stored =
            writer
                .publish(chain.newest(), chain.block(chain.newest()).orElseThrow())
                .toCompletableFuture();
        await(stored::isDone);
        assertThat(stored).isCompleted();
      }
    }

    /** Gives the second organization an update that the writer would not let it fetch. */
    void removeSecondOrganization() {
      chain.add(Kind.REMOVED_ORGANIZATION, BlockContent.random(100));
      for (FollowedMember member : List.of(staying, edge, internal)) {
        var _ = member.publish(chain.newest(), chain.block(chain.newest()).orElseThrow());
      }
      await(() -> edge.waiting().contains("removed Org2MSP"));
      await(() -> internal.waiting().contains("removed Org2MSP"));
    }

    void await(BooleanSupplier condition) {
      assertThat(simulation.runUntil(condition, Duration.ofMinutes(3))).isPresent();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 10, false", "2, 100, true", "3, 700, false", "4, 700, true", "5, 7200, false"})
  void everyNodeResumesOnceItsOrganizationIsAddedAgain(long seed, long seconds, boolean restarts) {
    Network network = new Network(seed);
    List<FollowedMember> removed = List.of(network.edge, network.internal);
    network.removeSecondOrganization();
    network.publish(network.staying, Kind.TRANSACTIONS, Kind.ORDERER_CHANGE, Kind.TRANSACTIONS);
    if (restarts) {
      removed.forEach(FollowedMember::kill);
      removed.forEach(network::start);
    }
    network.simulation.run(Duration.ofSeconds(seconds));
    assertThat(removed)
        .allSatisfy(member -> {
          assertThat(member.store.height()).isEqualTo(2);
          assertThat(member.waiting()).contains("removed Org2MSP");
        });

    network.publish(network.staying, Kind.ADDED_ORGANIZATION, Kind.TRANSACTIONS);

    List<Long> all = LongStream.rangeClosed(1, network.chain.newest()).boxed().toList();
    for (FollowedMember member : removed) {
      network.await(() -> member.consumed.equals(all) && member.waiting().isEmpty());
      assertThat(member.config()).isEqualTo(network.staying.config());
    }
  }

  @Test
  void writerPublishesTheUpdateThatRemovesItsOwnOrganizationAndNoLaterBlock() {
    Network network = new Network(1);

    network.publish(network.edge, Kind.REMOVED_ORGANIZATION);

    network.await(() -> network.staying.store.height() == 2);
    assertThat(network.staying.config().hasMember(ORG2)).isFalse();
    network.chain.add(Kind.TRANSACTIONS, BlockContent.random(100));
    assertThat(network.edge.publish(2, network.chain.block(2).orElseThrow()))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("removed this node's organization");
  }
}
