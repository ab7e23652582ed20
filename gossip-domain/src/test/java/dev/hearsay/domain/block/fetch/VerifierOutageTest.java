// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.BlockMessages;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node fetches while its crypto adapter throws, for all blocks or for one peer's. */
class VerifierOutageTest {

  private static final Duration LIFETIME = BlockSettings.defaults().store().ttl();

  /**
   * The peers from which the node can fetch.
   *
   * @param isForeign whether they are in another organization, and so serve only ranges
   */
  record Sources(int count, int backlog, boolean isForeign) {}

  /** A node that is behind all of its peers. */
  private static final class Network {
    final BlockFixture fixture = new BlockFixture();
    final Node node = fixture.node("node");
    final List<Node> peers;

    Network(Sources sources) {
      this(sources, 0);
    }

    /** Creates peers that have no blocks below {@code first}. */
    Network(Sources sources, long first) {
      peers = IntStream.range(0, sources.count()).mapToObj(i -> fixture.node("peer" + i)).toList();
      for (Node peer : peers) {
        peer.has(LongStream.range(first, sources.backlog()).toArray());
        LongStream.range(first, sources.backlog())
            .forEach(number ->
                peer.ledger.put(
                    number,
                    ((Content.DataMessage) fixture.block(number).content()).payload().block()));
        (sources.isForeign() ? node.foreign : node.known).add(peer);
        node.statedHeights.put(peer, (long) sources.backlog());
      }
      node.started();
      if (sources.isForeign()) {
        node.blocks.heightClaimedByOtherOrg(sources.backlog(), fixture.time.now());
      } else {
        node.blocks.heightClaimed(sources.backlog());
      }
    }

    long millisUntilHeight(long height) {
      long millis = 0;
      for (; node.height() < height && millis < 60_000; millis += 10) {
        fixture.advanceMillis(10);
      }
      return millis;
    }
  }

  static Stream<Sources> sources() {
    return Stream.of(1, 2, 8)
        .flatMap(count ->
            Stream.of(2, 20, 200)
                .flatMap(backlog ->
                    Stream.of(false, true)
                        .map(isForeign -> new Sources(count, backlog, isForeign))));
  }

  @ParameterizedTest
  @MethodSource("sources")
  void outageCostsAtMostOneBlockPerPeerInThreeSeconds(Sources sources) {
    Network network = new Network(sources);
    network.node.adapterFailsFor = sender -> true;
    network.fixture.advance(Duration.ofSeconds(20));
    network.node.checks = 0;

    network.fixture.advance(Duration.ofSeconds(60));

    // Pull and state transfer may both ask before the first answer has failed.
    assertThat(network.node.checks).isBetween(1, sources.count() * 20 + 15);
  }

  @Test
  void rejectionSaysThatTheChannelWaits() {
    Network network = new Network(new Sources(1, 2, /* isForeign= */ false));
    network.node.adapterFailsFor = sender -> true;

    network.fixture.advance(Duration.ofSeconds(20));

    assertThat(network.node.events.of(GossipEvent.Rejected.class))
        .filteredOn(event -> event.reason() == Rejection.CRYPTO_ADAPTER_FAILED)
        .isNotEmpty()
        .allMatch(event -> event.detail().contains("channel " + BlockFixture.CHANNEL + " waits"));
  }

  @ParameterizedTest
  @MethodSource("sources")
  void blocksFlowWithinTenSecondsOfTheRecovery(Sources sources) {
    for (long outageMillis = 500; outageMillis < 200_000; outageMillis = outageMillis * 8 / 5) {
      Network network = new Network(sources);
      network.node.adapterFailsFor = sender -> true;
      network.fixture.advanceMillis(outageMillis);

      network.node.adapterFailsFor = sender -> false;

      assertThat(network.millisUntilHeight(sources.backlog()))
          .as("after %s ms", outageMillis)
          .isLessThan(10_000);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 5, 100})
  void blocksFlowAfterTheRecoveryEvenIfNoPeerHasTheLowestMissingBlock(long first) {
    BlockFixture fixture = new BlockFixture();
    Node peer = fixture.node("peer").has(LongStream.range(first, first + 8).toArray());
    Node node = fixture.node("node").knows(peer);
    node.adapterFailsFor = sender -> true;
    node.started().blocks.heightClaimed(first + 8);
    fixture.advance(Duration.ofSeconds(20));

    node.adapterFailsFor = sender -> false;
    fixture.advance(Duration.ofSeconds(10));

    assertThat(node.delivered).hasSize(8);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 50, 99})
  void searchForTheStartOfAPartialLedgerGoesOnAfterTheRecovery(long first) {
    for (int outageSeconds = 5; outageSeconds <= 80; outageSeconds *= 2) {
      Network network = new Network(new Sources(1, 100, /* isForeign= */ true), first);
      network.node.adapterFailsFor = sender -> true;
      network.fixture.advance(Duration.ofSeconds(outageSeconds));

      network.node.adapterFailsFor = sender -> false;
      network.fixture.advance(Duration.ofSeconds(10));

      assertThat(network.node.delivered).as("after %s s", outageSeconds).isNotEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 8})
  void blocksThatAreAdvertisedDuringAnOutageAreNotAllFetched(int count) {
    Network network = new Network(new Sources(count, 1, /* isForeign= */ false));
    network.node.tree.addAll(network.peers);
    network.peers.forEach(peer -> peer.tree.add(network.node));
    network.node.adapterFailsFor = sender -> true;

    for (long number = 1; number <= 300; number++) {
      for (Node peer : network.peers) {
        peer.has(number);
      }
      network.fixture.advanceMillis(200);
    }

    assertThat(network.node.checks).isBetween(1, count * 25 + 15);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false", "false, true"})
  void blockThatAPeerHasSentIsNotSkipped(boolean isInRange, boolean isOverloaded) {
    Network network = behindAGap(isInRange);
    network.node.overloaded = isOverloaded;
    network.fixture.advance(LIFETIME.multipliedBy(3));

    network.node.adapterFailsFor = sender -> false;
    network.node.overloaded = false;

    assertThat(network.millisUntilHeight(10)).isLessThan(10_000);
    assertThat(network.node.givenUp).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void blockIsSkippedOnceItsSenderNoLongerHasIt(boolean isInRange) {
    Network network = behindAGap(isInRange);
    network.fixture.advance(Duration.ofSeconds(60));

    Node peer = network.peers.getFirst();
    peer.ledger.clear();
    peer.store.remove(new BlockRange(0, 10));
    network.fixture.advance(LIFETIME.plusSeconds(15));

    assertThat(network.node.givenUp).containsExactly("3 to 8");
  }

  @Test
  void blocksAreNotSkippedWhileTheirHolderRestartsLateInAnOutage() {
    Network network = behindAGap(/* isInRange= */ true);
    network.fixture.advance(LIFETIME.multipliedBy(2));
    Node peer = network.peers.getFirst();

    network.node.foreign.remove(peer);
    network.fixture.advance(Duration.ofSeconds(30));
    network.node.foreign.add(peer);
    network.node.adapterFailsFor = sender -> false;

    assertThat(network.millisUntilHeight(10)).isLessThan(10_000);
    assertThat(network.node.givenUp).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5, 6, 7, 8})
  void blocksOfALedgerThatIsPrunedLateInAnOutageAreNotSkipped(long first) {
    Network network = behindAGap(/* isInRange= */ true);
    network.fixture.advance(LIFETIME.multipliedBy(2));

    network.peers.getFirst().ledger.keySet().removeIf(number -> number < first);
    network.peers.getFirst().store.remove(new BlockRange(0, first));
    network.fixture.advance(Duration.ofSeconds(30));
    network.node.adapterFailsFor = sender -> false;
    network.fixture.advance(LIFETIME.plusSeconds(30));

    assertThat(network.node.givenUp).containsExactly("3 to " + (first - 1));
    assertThat(network.node.height()).isEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5, 6, 7, 8})
  void blocksBelowAHoleInALedgerAreNotSkipped(long hole) {
    Network network = behindAGap(/* isInRange= */ true);
    network.peers.getFirst().store.remove(new BlockRange(0, 10));
    network.peers.getFirst().ledger.remove(hole);
    network.node.checkDuration = Duration.ofMillis(100);
    network.fixture.advance(Duration.ofSeconds(20));

    network.node.adapterFailsFor = sender -> false;
    network.fixture.advance(LIFETIME.multipliedBy(2));

    assertThat(network.node.givenUp).containsExactly(hole + " to " + hole);
  }

  @Test
  void damagedBlockDoesNotHoldUpTheLaterOnesAfterTheRecovery() {
    Network network = behindAGap(/* isInRange= */ true);
    Node peer = network.peers.getFirst();
    peer.store.remove(new BlockRange(0, 10));
    peer.ledger.put(3L, BlockMessages.payloadOf(network.fixture.forged(3)).block());
    network.fixture.advance(Duration.ofSeconds(30));

    network.node.adapterFailsFor = sender -> false;
    network.fixture.advance(Duration.ofSeconds(30));

    assertThat(network.node.delivered).contains(4L, 5L, 6L, 7L, 8L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void blockThatIsMerelyClaimedIsSkipped(boolean isInRange) {
    Network network = behindAGap(isInRange);
    network.fixture.lost =
        sent ->
            sent.content() instanceof Content.DataUpdate
                || sent.content() instanceof Content.RemoteStateResponse;

    network.fixture.advance(LIFETIME.plusSeconds(15));

    assertThat(network.node.givenUp).containsExactly("3 to 8");
  }

  /**
   * Returns a network whose node has fetched blocks 0 to 2 from its peer, and has received block 9.
   * The node's adapter then fails, and the peer has all ten blocks.
   *
   * @param isInRange whether the peer serves only ranges, instead of only pull
   */
  private static Network behindAGap(boolean isInRange) {
    Network network = new Network(new Sources(1, 10, /* isForeign= */ isInRange));
    // Nothing is skipped until some peer has answered that it lacks the block.
    network.node.known.add(network.fixture.node("empty"));
    Node peer = network.peers.getFirst();
    network.node.statedHeights.put(peer, isInRange ? 3L : 0L);
    List<Bytes> later = LongStream.range(3, 10).mapToObj(peer.ledger::remove).toList();
    peer.store.remove(new BlockRange(3, 10));
    network.millisUntilHeight(3);
    network.node.push(9);
    network.fixture.advanceMillis(10);
    assertThat(network.node.delivered).containsExactlyInAnyOrder(0L, 1L, 2L, 9L);

    network.node.adapterFailsFor = sender -> true;
    peer.has(3, 4, 5, 6, 7, 8, 9);
    IntStream.range(3, 10).forEach(number -> peer.ledger.put((long) number, later.get(number - 3)));
    network.node.statedHeights.put(peer, isInRange ? 10L : 0L);
    return network;
  }

  static Stream<Sources> severalSources() {
    return sources().filter(sources -> sources.count() > 1);
  }

  @ParameterizedTest
  @MethodSource("severalSources")
  void peerWhoseBlocksMakeTheAdapterThrowDoesNotHoldUpTheOthers(Sources sources) {
    long healthyMillis = new Network(sources).millisUntilHeight(sources.backlog());
    for (int faulty = 0; faulty < sources.count(); faulty++) {
      Network network = new Network(sources);
      network.node.adapterFailsFor = network.peers.get(faulty).identity.pkiId()::equals;

      // The first request to that peer cannot be avoided.
      assertThat(network.millisUntilHeight(sources.backlog())).isLessThan(healthyMillis + 1_000);
    }
  }
}
