// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.channel.BlockSupply;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A late joiner's application starts at a given block, and does not want the earlier ones. */
class UnwantedBlocksTest {

  private static final long MILLION = 1_000_000;
  private static final Bytes UNVERIFIABLE = Bytes.utf8("signed by a removed orderer");

  /** Allows one gap at a time to be skipped, once a block after that gap has arrived. */
  private static final class Application implements SimulationListener {
    private final LateJoiner late;
    private final long first;
    private final long joinBlock;

    /** The block that must not be skipped although it is unwanted. */
    private long configuration = Long.MAX_VALUE;

    Application(LateJoiner late, long first, long joinBlock) {
      this.late = late;
      this.first = first;
      this.joinBlock = joinBlock;
      late.simulation.listen(this);
      late.node.command(new Command.UpdateLedgerHeight(CHANNEL, 1, Bytes.EMPTY));
      require();
    }

    @Override
    public void delivered(SimulatedNode at, long subscription, ChannelMessage message) {
      if (at.equals(late.node)) {
        late.simulation.plan(Duration.ofMillis(5), this::require);
      }
    }

    @Override
    public void told(SimulatedNode by, Output output) {
      SimulationListener.super.told(by, output);
      if (by.equals(late.node)
          && output instanceof Output.OfBlocks(_, _, BlockEvent.Skipped(var range))) {
        late.continueAt(range.to());
        late.simulation.plan(Duration.ofMillis(5), this::require);
      }
    }

    private void require() {
      long afterGap =
          late.delivered.stream().filter(n -> n > late.height).min(Long::compare).orElse(0L);
      long from = Math.min(afterGap, late.height <= configuration ? configuration : first);
      RequiredBlocks required = new RequiredBlocks(Math.min(from, first), true, first, joinBlock);
      late.node.command(new Command.RequireEveryBlock(CHANNEL, required));
    }
  }

  private static void serve(
      LateJoiner late, SimulatedNode peer, long last, LongPredicate has, LongPredicate isValid) {
    peer.serveBlocks(
        CHANNEL,
        number ->
            Optional.of(number)
                .filter(has::test)
                .map(stored -> isValid.test(stored) ? late.block(stored, 100) : UNVERIFIABLE));
    peer.command(new Command.UpdateLedgerHeight(CHANNEL, last + 1));
  }

  private static void serve(LateJoiner late, long last, LongPredicate has, LongPredicate isValid) {
    late.peers.forEach(peer -> serve(late, peer, last, has, isValid));
  }

  private static BlockSupply supplyOf(LateJoiner late, long number) {
    long ticket = late.node.command(new Command.InspectSupply(CHANNEL, number, false));
    late.simulation.run(Duration.ofMillis(1));
    return ((Reply.Supply) late.node.replies().to(ticket).orElseThrow()).supply();
  }

  @ParameterizedTest
  @CsvSource({"1, false, 21", "3, false, 25", "1, true, 30", "3, true, 21"})
  void deniedBlocksAreSkippedAfterEarlierBlocksHaveArrived(int peers, boolean foreign, long first) {
    LateJoiner late = new LateJoiner(first, peers, foreign);
    var _ = new Application(late, first, 0);
    serve(late, 30, number -> number <= 10 || number > 20, _ -> true);

    late.await(20, () -> late.height > 30);

    assertThat(late.skipped).containsExactly(new BlockRange(11, 21));
  }

  @Test
  void gapThatHoldsAWantedBlockIsAwaited() {
    LateJoiner late = new LateJoiner(1, 2, false);
    var _ = new Application(late, 15, 0);
    serve(late, 30, number -> number <= 10 || number > 20, _ -> true);
    late.simulation.run(Duration.ofMinutes(1));
    assertThat(late.skipped).isEmpty();
    assertThat(supplyOf(late, 15).isDenied()).isTrue();

    serve(late, 30, number -> number <= 10 || number >= 15, _ -> true);

    late.await(70, () -> late.height > 30);
    assertThat(late.skipped).containsExactly(new BlockRange(11, 15));
  }

  @Test
  void configurationAfterTheJoinBlockIsAwaited() {
    LateJoiner late = new LateJoiner(1, 2, false);
    new Application(late, 25, 10).configuration = 15;
    serve(late, 30, number -> number <= 10 || number > 20, number -> number > 10);
    late.simulation.run(Duration.ofMinutes(1));
    assertThat(late.skipped).isEmpty();

    serve(late, 30, number -> number <= 10 || number == 15 || number > 20, number -> number > 10);

    late.await(70, () -> late.height > 30);
    assertThat(late.skipped).containsExactly(new BlockRange(1, 15), new BlockRange(16, 21));
  }

  @ParameterizedTest
  @CsvSource({"1, false", "4, false", "1, true", "4, true"})
  void unverifiableHistoryIsSkippedWithoutFetchingIt(int peers, boolean foreign) {
    for (long joinBlock : new long[] {1, 2, 150, MILLION}) {
      LateJoiner late = new LateJoiner(joinBlock, peers, foreign);
      var _ = new Application(late, joinBlock + 5, joinBlock);
      serve(late, joinBlock + 20, _ -> true, number -> number > joinBlock);

      late.await(15, () -> late.height > joinBlock + 20);

      assertThat(late.skipped).containsExactly(new BlockRange(1, joinBlock + 1));
      assertThat(late.requests).hasSizeLessThan(10 + 3 * peers);
    }
  }

  /** A Fabric 3 peer with the sample configuration claims a height, but answers no range. */
  @ParameterizedTest
  @CsvSource({"2, false", "4, false", "2, true", "4, true"})
  void silentPeersDoNotHoldUpTheSkipOfUnverifiableHistory(int peers, boolean foreign) {
    LateJoiner late = new LateJoiner(peers, peers, foreign);
    var _ = new Application(late, 151, 150);
    for (SimulatedNode silent : late.peers.subList(1, peers)) {
      var _ =
          silent.discardOutbound(
              sent -> late.simulation.decode(sent).content() instanceof RemoteStateResponse);
    }
    serve(late, 160, _ -> true, number -> number > 150);

    late.await(60, () -> late.height > 160);
  }

  /** A peer that is stuck at an old configuration may refuse to answer this node. */
  @Test
  void silentPeerThatClaimsNoBlockDoesNotHoldUpTheSkipEither() {
    LateJoiner late = new LateJoiner(1, 2, false);
    var _ = new Application(late, 151, 150);
    var _ =
        late.peers
            .getLast()
            .discardOutbound(sent -> late.simulation.decode(sent).content() instanceof DataDigest);
    serve(late, late.peers.getFirst(), 160, _ -> true, number -> number > 150);

    late.await(20, () -> late.height > 160);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "3, false", "1, true", "3, true"})
  void historyThatIsVerifiableOnlyInPartIsSkippedAsQuickly(int peers, boolean foreign) {
    for (long stretch : new long[] {1, 3, 11, 40}) {
      LateJoiner late = new LateJoiner(stretch, peers, foreign);
      var _ = new Application(late, MILLION + 1, MILLION);
      serve(late, MILLION + 5, _ -> true, number -> number > MILLION || number / stretch % 2 == 0);

      late.await(15, () -> late.height > MILLION + 5);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void holesAroundUnverifiableHistoryAreSkipped(boolean foreign) {
    LateJoiner late = new LateJoiner(1, 2, foreign);
    var _ = new Application(late, MILLION + 90, MILLION);
    LongPredicate has = number -> (number > 500 && number <= MILLION) || number > MILLION + 50;
    serve(late, MILLION + 100, has, number -> number > MILLION);

    late.await(20, () -> late.height > MILLION + 100);

    assertThat(late.skipped).containsExactly(new BlockRange(1, MILLION + 51));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 11, 1_000})
  void historyIsSkippedIfLaterBlocksHaveFilledTheSubscriber(long lastUnverifiable) {
    ServiceSettings service = ServiceSettings.defaults().withUnread(new Load(2, 1 << 20));
    LateJoiner late = new LateJoiner(1, 1, false, NodeSettings.defaults().with(service));
    var _ = new Application(late, 1_001, 1_000);
    LongStream.rangeClosed(1_498, 1_500)
        .forEach(number -> late.channel.publish(late.peers.getFirst(), number));
    late.await(5, () -> late.delivered.size() >= 2);
    serve(late, 1_500, _ -> true, number -> number > lastUnverifiable);

    late.await(15, () -> late.height > 1_001);

    assertThat(late.requests).hasSizeLessThan(10);
  }

  @Test
  void historyThatAPeerOffersByPullIsSkipped() {
    LateJoiner late = new LateJoiner(1, 1, false);
    var _ = new Application(late, 3, 2);
    SimulatedNode peer = late.peers.getFirst();
    for (long number = 1; number <= 2; number++) {
      peer.command(
          new Command.Gossip(late.simulation.gossip(CHANNEL, number, UNVERIFIABLE).message()));
    }
    late.simulation.run(Duration.ofSeconds(30));
    assertThat(late.node.events())
        .filteredOn(event -> event instanceof Rejected each && each.reason() == Rejection.BAD_BLOCK)
        .hasSizeBetween(1, 4);

    late.channel.publish(peer, 3);

    late.await(10, () -> late.height > 3);
  }

  @Test
  void peerWithForgedBlocksDoesNotCostTheHistoryThatAnotherPeerHas() {
    for (int seed = 0; seed < 4; seed++) {
      LateJoiner late = new LateJoiner(seed, 2, true);
      var _ = new Application(late, 201, 200);
      serve(late, late.peers.getFirst(), 210, _ -> true, _ -> false);
      serve(late, late.peers.getLast(), 210, _ -> true, _ -> true);

      late.await(20, () -> late.height > 210);

      assertThat(late.skipped).isEmpty();
    }
  }

  @Test
  void forgedCopyOfTheFirstBlockAfterTheHistoryIsReplaced() {
    for (int seed = 0; seed < 6; seed++) {
      LateJoiner late = new LateJoiner(seed, 2, true);
      var _ = new Application(late, 201, 200);
      serve(late, late.peers.getFirst(), 210, _ -> true, _ -> false);
      serve(late, late.peers.getLast(), 210, _ -> true, number -> number > 200);

      late.await(20, () -> late.height > 210);
    }
  }

  @ParameterizedTest
  @CsvSource({"50, 100, 50", "150, 100, 1"})
  void unverifiableBlockThatIsWantedOrFollowsTheJoinBlockIsAwaited(
      long first, long joinBlock, long inspected) {
    LateJoiner late = new LateJoiner(first, 2, false);
    var _ = new Application(late, first, joinBlock);
    serve(late, 200, _ -> true, number -> number > 120);
    late.channel.publish(late.peers.getFirst(), 200);

    late.simulation.run(Duration.ofMinutes(1));

    assertThat(late.height).isLessThanOrEqualTo(Math.min(first, joinBlock + 1));
    assertThat(supplyOf(late, inspected).rejection()).contains(Rejection.BAD_BLOCK);
    assertThat(supplyOf(late, inspected).isDenied()).isFalse();
  }

  @Test
  void blockIsDeniedOnlyIfEveryPeerThatClaimsItHasSaidSo() {
    LateJoiner late = new LateJoiner(1, 2, true);
    var _ = new Application(late, 1, 0);
    late.simulation.run(Duration.ofSeconds(10));
    assertThat(supplyOf(late, 1).isDenied()).as("no peer claims the block").isFalse();

    Runnable answer =
        late.peers
            .getFirst()
            .discardOutbound(
                sent -> late.simulation.decode(sent).content() instanceof RemoteStateResponse);
    serve(late, 30, number -> number > 20, _ -> true);
    late.simulation.run(Duration.ofSeconds(30));
    assertThat(supplyOf(late, 1).isDenied()).as("one peer is silent").isFalse();

    answer.run();
    late.simulation.run(Duration.ofMinutes(1));
    assertThat(List.of(1L, 20L, 21L))
        .map(number -> supplyOf(late, number).isDenied())
        .containsExactly(true, true, false);
    assertThat(supplyOf(late, 1).rejection()).isEmpty();
  }
}
