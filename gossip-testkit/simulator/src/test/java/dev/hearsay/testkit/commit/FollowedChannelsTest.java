// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Followed channels get the chain that the commit scenarios give to full nodes, and must reach the
 * verdicts that the chain records. The supplier passes on every block, and ignores all updates.
 */
@Tag("slow")
final class FollowedChannelsTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final GapPolicy EVERY_BLOCK = GapPolicy.waitForEveryBlock();
  private static final List<Kind> HARMLESS =
      List.of(
          Kind.TRANSACTIONS,
          Kind.TRANSACTIONS,
          Kind.ANCHOR_PEERS,
          Kind.GUEST_ORGANIZATION,
          Kind.ORDERER_CHANGE,
          Kind.INVALID_TRANSACTION);

  /** A supplier, and three nodes of its organization that have not joined the channel. */
  private static final class Network {
    final Simulation simulation;
    final SimulatedNode supplier;
    final List<FollowedMember> members = new ArrayList<>();
    final OrderedChain chain;
    final List<Bytes> supplied = new ArrayList<>(List.of(Bytes.EMPTY));

    Network(long seed) {
      simulation = Networks.empty(seed);
      supplier = simulation.add("supplier", Networks.ORG1);
      supplier.start();
      for (int index = 0; index < 3; index++) {
        members.add(new FollowedMember(simulation, simulation.add("peer" + index, Networks.ORG1)));
      }
      var anchors = Map.of(Networks.ORG1, List.of(Simulation.externalEndpoint("supplier")));
      chain = new OrderedChain(simulation.authority(), CHANNEL, anchors, /* omitsLast= */ false);
      supplier.serveBlocks(
          CHANNEL, number -> supplied.stream().skip(number).findFirst().filter(b -> !b.isEmpty()));
      supplier.command(new Command.JoinChannel(chain.joinBlock(0).config()));
    }

    ChannelConfig joinConfig(long number) {
      OrderedChain.Join join = chain.joinBlock(number);
      return join.config().withBlock(join.block());
    }

    void start(FollowedMember member, ChannelConfig config, GapPolicy gaps) {
      member.node.start();
      simulation.bootstrap(member.node, supplier);
      member.follow(config, gaps);
    }

    void order(Kind... kinds) {
      for (Kind kind : kinds) {
        chain.add(kind, BlockContent.random(100));
      }
    }

    /** Lets the supplier serve the chain's new blocks from its ledger. */
    void supply() {
      LongStream.rangeClosed(supplied.size(), chain.newest())
          .forEach(number -> supplied.add(chain.block(number).orElseThrow()));
      supplier.command(new Command.UpdateLedgerHeight(CHANNEL, supplied.size()));
    }

    void push(long number, Bytes block) {
      supplier.command(simulation.gossip(CHANNEL, number, block));
    }

    void await(BooleanSupplier condition) {
      assertThat(simulation.runUntil(condition, Duration.ofMinutes(3))).isPresent();
    }

    void awaitHeight(FollowedMember member, long height) {
      await(() -> member.store.height() >= height);
      simulation.run(Duration.ofSeconds(30));
      assertThat(member.store.height()).isEqualTo(height);
      member.assertHasOnlyBlocksOf(chain);
    }

    ChannelConfig configBelow(long height) {
      return Objects.requireNonNull(chain.configurations().lowerEntry(height)).getValue();
    }
  }

  static LongStream manySeeds() {
    return LongStream.rangeClosed(10, 200);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("manySeeds")
  void everySeedReachesTheChainsVerdicts(long seed) {
    storesReachTheChainsVerdictsDespiteRestartsAndFailures(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void storesReachTheChainsVerdictsDespiteRestartsAndFailures(long seed) {
    Network network = new Network(seed);
    Random random = new Random(seed);
    network.members.forEach(member -> network.start(member, network.joinConfig(0), EVERY_BLOCK));
    for (int step = 0; step < 40; step++) {
      network.order(HARMLESS.get(random.nextInt(HARMLESS.size())));
      network.supply();
      network.push(network.chain.newest(), network.supplied.getLast());
      FollowedMember member = network.members.get(random.nextInt(network.members.size()));
      switch (random.nextInt(8)) {
        case 0, 1 -> member.isStoreFailing = !member.isStoreFailing;
        case 2 -> restartWithTheGenesisBlock(network, member);
        default -> network.simulation.run(Duration.ofMillis(random.nextInt(2_000)));
      }
      member.assertHasOnlyBlocksOf(network.chain);
    }
    network.members.forEach(member -> member.isStoreFailing = false);
    network.order(Kind.UNAUTHORIZED_UPDATE, Kind.TRANSACTIONS);
    network.supply();

    long height = network.chain.completeHeight();
    for (FollowedMember member : network.members) {
      network.awaitHeight(member, height);
      assertThat(member.config()).isEqualTo(network.configBelow(height));
      assertThat(member.waiting()).contains("has a configuration that was rejected");
    }
  }

  private static void restartWithTheGenesisBlock(Network network, FollowedMember member) {
    member.kill();
    network.start(member, network.joinConfig(0), EVERY_BLOCK);
    long height = member.store.height();
    network.await(() -> member.node.view().channel(CHANNEL).isPresent());
    assertThat(member.config()).isEqualTo(network.configBelow(height));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void blockOfARemovedOrdererIsReplacedByTheValidOne(long seed) {
    Network network = new Network(seed);
    FollowedMember member = network.members.getFirst();
    network.start(member, network.joinConfig(0), EVERY_BLOCK);
    network.simulation.run(Duration.ofSeconds(20));
    OrgId former = network.joinConfig(0).ordererOrgs().getFirst().org();
    network.order(Kind.ORDERER_CHANGE, Kind.TRANSACTIONS);
    Bytes update = network.chain.block(1).orElseThrow();
    Bytes forged =
        network.simulation.authority().newOrderedBlock(CHANNEL, 2, update, former, 1, Bytes.EMPTY);

    network.push(2, forged);
    network.simulation.run(Duration.ofSeconds(1));
    network.push(1, update);
    network.awaitHeight(member, 2);

    // The supplier forgets the forged block, and gets the valid one.
    network.supplier.command(new Command.WithdrawBlock(CHANNEL, 2));
    network.supply();
    network.awaitHeight(member, 3);
  }

  @Test
  void updateThatRemovesItsOwnSignerMayBePublishedWhileItIsBeingApplied() {
    Network network = new Network(1);
    FollowedMember member = network.members.getFirst();
    network.start(member, network.joinConfig(0), EVERY_BLOCK);
    network.simulation.run(Duration.ofSeconds(20));
    network.order(Kind.ORDERER_CHANGE);
    network.supply();
    network.await(() -> member.config().equals(network.configBelow(2)));
    assertThat(member.store.height()).isEqualTo(1);

    var published = member.publish(1, network.supplied.getLast()).toCompletableFuture();

    network.awaitHeight(member, 2);
    assertThat(published).isCompleted();
  }

  @Test
  void withoutAJoinBlockEachUpdateAwaitsTheApplicationAlsoAfterARestart() {
    Network network = new Network(1);
    FollowedMember member = network.members.getFirst();
    ChannelConfig withoutBlock = network.chain.joinBlock(0).config();
    network.order(Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS, Kind.INVALID_TRANSACTION);
    network.order(Kind.TRANSACTIONS);
    network.supply();
    network.start(member, withoutBlock, EVERY_BLOCK);
    network.awaitHeight(member, 2);
    member.kill();
    network.start(member, withoutBlock, EVERY_BLOCK);
    network.awaitHeight(member, 2);

    network.supplier.command(new Command.UpdateLedgerHeight(CHANNEL, 5));
    member.accept(network.configBelow(2));
    network.awaitHeight(member, 4);

    member.run().channel().ignoreUpdate(3);
    network.awaitHeight(member, 5);
  }

  @Test
  void storeThatLacksAnUpdateLeavesTheNextOneToTheApplication() {
    Network network = new Network(1);
    FollowedMember member = network.members.getFirst();
    network.order(Kind.GUEST_ORGANIZATION, Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS);
    member.store.append(2, network.chain.block(2).orElseThrow());
    network.supply();

    network.start(member, network.joinConfig(0), GapPolicy.startAt(2));

    network.awaitHeight(member, 3);
    assertThat(member.waiting()).contains("ignoreUpdate(2)");
  }

  @Test
  void updatesUpToTheJoinBlockNeitherStallNorApply() {
    Network network = new Network(1);
    FollowedMember member = network.members.getFirst();
    network.order(Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS, Kind.GUEST_ORGANIZATION);
    network.order(Kind.TRANSACTIONS, Kind.ANCHOR_PEERS, Kind.TRANSACTIONS);
    network.supply();

    network.start(member, network.joinConfig(3), EVERY_BLOCK);

    network.awaitHeight(member, 7);
    assertThat(member.store.read(1)).isPresent();
    assertThat(member.config()).isEqualTo(network.configBelow(7));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 300})
  void startAtPassesOverBlocksThatTheJoinBlockCannotVerify(int count) {
    Network network = new Network(count);
    FollowedMember member = network.members.getFirst();
    LongStream.range(1, count).forEach(_ -> network.order(Kind.TRANSACTIONS));
    network.order(Kind.ORDERER_CHANGE, Kind.TRANSACTIONS, Kind.TRANSACTIONS);
    network.supply();

    network.start(member, network.joinConfig(count), GapPolicy.startAt(count + 1));

    network.awaitHeight(member, count + 3);
    assertThat(network.simulation.elapsed()).isLessThan(Duration.ofSeconds(90));
  }
}
