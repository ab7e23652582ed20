// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.follower.MissingBlock.Cause;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.GuardedCrypto;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A full node and a followed channel name the same cause when they lack the same block. */
@Tag("slow")
final class MissingBlockTest implements SimulationListener {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final int LARGE = 40_000;

  private final Simulation simulation = Networks.empty(1);
  private final OrderedChain chain =
      new OrderedChain(
          simulation.authority(),
          CHANNEL,
          Map.of(ORG1, List.of(Simulation.externalEndpoint("source"))),
          /* omitsLast= */ false);
  private final SimulatedNode source = simulation.add("source", ORG1);
  private final FollowedMember followed =
      new FollowedMember(simulation, simulation.add("followed", ORG1));
  private final SimulatedCommitter full =
      new SimulatedCommitter(
          simulation,
          new SimulatedHost(
              simulation.add("full", ORG1),
              new HeapLimits(1L << 40),
              new SimulatedHost.Speed(Duration.ZERO, Duration.ZERO, Duration.ZERO)),
          chain,
          Leadership.NONE,
          new CommitObserver() {});

  /** The source's copies that differ from the chain. */
  private final Map<Long, Optional<Bytes>> faulty = new HashMap<>();

  private boolean isCryptoFailing;

  @Override
  public void told(SimulatedNode node, Output output) {
    if (node.equals(full.node())) {
      full.told(output);
    }
  }

  /** Starts all nodes, and gives them block 1. */
  private void start(GapPolicy gaps) {
    simulation.listen(this);
    OrderedChain.Join genesis = chain.joinBlock(0);
    ChannelConfig config = genesis.config().withBlock(genesis.block());
    source.start();
    source.command(new Command.JoinChannel(config));
    source.serveBlocks(CHANNEL, number -> faulty.getOrDefault(number, chain.block(number)));
    for (SimulatedNode node : List.of(full.node(), followed.node)) {
      node.wrapCrypto(this::failing);
      node.start();
      simulation.bootstrap(node, source);
    }
    full.start();
    followed.follow(config, gaps);
    chain.add(Kind.TRANSACTIONS, BlockContent.random(10));
    report(2);
    awaitHeight(2);
  }

  private MessageCryptoService failing(MessageCryptoService crypto) {
    return new GuardedCrypto(
        new ForwardingCryptoService(crypto) {
          @Override
          public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
            if (isCryptoFailing) {
              throw new IllegalStateException("the HSM is unreachable");
            }
            return super.verifyBlock(channel, number, block);
          }
        });
  }

  private void report(long height) {
    source.command(new Command.UpdateLedgerHeight(CHANNEL, height));
  }

  private void await(BooleanSupplier condition) {
    assertThat(simulation.runUntil(condition, Duration.ofMinutes(10))).isPresent();
  }

  private void awaitHeight(long height) {
    await(() -> full.disk().height() == height && followed.store.height() == height);
  }

  private List<String> reasons() {
    return List.of(full.channel().orElseThrow().obstacle().orElse(""), followed.waiting());
  }

  /** Keeps block 2 from both nodes, and returns the action that ends the fault. */
  private Runnable withholdBlock2(Cause cause) {
    chain.add(
        cause == Cause.CONFIGURATION ? Kind.ANCHOR_PEERS : Kind.TRANSACTIONS,
        BlockContent.random(LARGE));
    chain.add(Kind.TRANSACTIONS, BlockContent.random(10));
    report(cause == Cause.UNREPORTED ? 2 : cause == Cause.CONFIGURATION ? 4 : 3);
    return switch (cause) {
      case OVERSIZED -> {
        simulation.network().limitMessages(LARGE / 2);
        yield () -> simulation.network().limitMessages(2 * LARGE);
      }
      case FORK -> replaceBlock2(Optional.of(chain.forge(2, /* configures= */ false)));
      case UNVERIFIABLE -> replaceBlock2(chain.block(2).map(MissingBlockTest::damage));
      case UNVERIFIED -> {
        isCryptoFailing = true;
        yield () -> isCryptoFailing = false;
      }
      case CONFIGURATION, DENIED -> replaceBlock2(Optional.empty());
      case UNREPORTED -> {
        source.command(simulation.gossip(CHANNEL, 3, chain.block(3).orElseThrow()));
        yield () -> {};
      }
      case UNSENT -> source.discardOutbound(envelope -> envelope.weight() > LARGE / 2);
    };
  }

  private Runnable replaceBlock2(Optional<Bytes> copy) {
    faulty.put(2L, copy);
    return faulty::clear;
  }

  private static Bytes damage(Bytes block) {
    byte[] bytes = block.toArray();
    bytes[bytes.length / 2] ^= 1;
    return Bytes.wrap(bytes);
  }

  private static String findingFor(Cause cause) {
    return switch (cause) {
      case OVERSIZED -> "block 2 is larger than this node accepts; increase the heap";
      case FORK -> "block 2 was rejected because its previous hash";
      case UNVERIFIABLE -> "cannot verify block 2";
      case UNVERIFIED -> "block 2 has not been verified, because the crypto adapter fails";
      case CONFIGURATION -> "block 2 is a configuration, which cannot be skipped";
      case UNREPORTED -> "block 2 has not arrived, and no known peer reports it";
      case DENIED -> "have denied it; first check the log of peer source";
      case UNSENT -> "have not sent it; check the network; first check the log of peer source";
    };
  }

  @ParameterizedTest
  @EnumSource
  void bothKindsNameTheCauseUntilItEnds(Cause cause) {
    start(GapPolicy.waitForEveryBlock());
    Runnable repair = withholdBlock2(cause);

    simulation.run(Duration.ofMinutes(1));

    for (int second = 0; second < 60; second++) {
      simulation.run(Duration.ofSeconds(1));
      assertThat(reasons()).allSatisfy(reason -> assertThat(reason).contains(findingFor(cause)));
    }
    boolean isSkippingFutile =
        List.of(Cause.OVERSIZED, Cause.FORK, Cause.UNVERIFIED).contains(cause);
    assertThat(reasons().getFirst().contains("channel join")).isNotEqualTo(isSkippingFutile);

    repair.run();
    report(4);
    awaitHeight(4);
    await(() -> reasons().equals(List.of("", "")));
  }

  @Test
  void responseThatTheTransportRejectsMakesAFullNodeUnready() {
    start(GapPolicy.waitForEveryBlock());
    var _ = withholdBlock2(Cause.OVERSIZED);

    simulation.run(Duration.ofMinutes(1));

    assertThat(full.stalls()).extracting(Stall::cause).containsExactly(Stall.Cause.BLOCK_TOO_LARGE);
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERSIZED", "UNVERIFIABLE", "FORK"})
  void rejectedBlockIsTheCauseEvenIfTheConsumerStartsLater(Cause cause) {
    start(GapPolicy.startAt(9));
    var _ = withholdBlock2(cause);

    simulation.run(Duration.ofSeconds(20));

    assertThat(followed.waiting()).contains(findingFor(cause));
  }

  @Test
  void deniedBlockIsNotNamedIfTheConsumerStartsLater() {
    start(GapPolicy.startAt(9));
    var _ = withholdBlock2(Cause.DENIED);

    simulation.run(Duration.ofMinutes(1));

    assertThat(followed.waiting()).contains("block 9 ", "no known peer", "the store's position");
  }

  @Test
  void policyAloneIsNoWayPastAConfiguration() {
    start(GapPolicy.waitForEveryBlock());
    var _ = withholdBlock2(Cause.CONFIGURATION);

    simulation.run(Duration.ofMinutes(1));

    assertThat(followed.waiting()).contains("with that configuration block and a GapPolicy");
  }

  @Test
  void policyThatSkipsIsNotRecommendedAgain() {
    start(GapPolicy.skip(_ -> {}));
    var _ = withholdBlock2(Cause.CONFIGURATION);

    simulation.run(Duration.ofMinutes(1));

    assertThat(followed.waiting()).contains("that configuration block").doesNotContain("GapPolicy");
  }
}
