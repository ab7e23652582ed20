// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.state.LookAhead;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Blocks that peers have but no longer offer by pull are requested by state transfer. */
final class StateTransferTest {

  private static final int BLOCKS = 30;

  private final BlockFixture fixture = new BlockFixture();
  private final Node source = fixture.node("source");
  private final Node late = fixture.node("late").knows(source);

  @BeforeEach
  void dropAllDigests() {
    fixture.lost = sent -> sent.content() instanceof DataDigest;
    source.has(LongStream.range(0, BLOCKS).toArray()).started();
  }

  private void reportHeightOf(Node owner) {
    late.statedHeights.put(owner, (long) BLOCKS);
    late.blocks.heightClaimed(BLOCKS);
  }

  @Test
  void missingBlocksAreRequestedInRangesOf11() {
    late.started();
    reportSourceAndWait(10);

    assertThat(late.delivered)
        .containsExactlyElementsOf(LongStream.range(0, BLOCKS).boxed().toList());
    assertThat(fixture.sent(RemoteStateRequest.class))
        .containsExactly(
            new RemoteStateRequest(0, 10),
            new RemoteStateRequest(11, 21),
            new RemoteStateRequest(22, 29));
  }

  @Test
  void blocksThatArePulledAreNotRequestedByStateTransfer() {
    fixture.lost = sent -> false;
    late.started();
    reportSourceAndWait(20);

    assertThat(late.delivered).hasSize(BLOCKS);
    assertThat(fixture.sent(RemoteStateRequest.class)).isEmpty();
  }

  @Test
  void anotherPeerIsAskedIfOneDoesNotRespond() {
    Node silent = fixture.node("silent");
    late.knows(silent).started();
    late.statedHeights.put(silent, (long) BLOCKS);
    fixture.lost = sent -> sent.content() instanceof DataDigest || sent.to().equals("silent");
    reportSourceAndWait(20);

    assertThat(late.delivered).hasSize(BLOCKS);
  }

  @Test
  void requestsGoOnUntilAPeerAnswersAgain() {
    fixture.lost = sent -> true;
    late.started();
    reportHeightOf(source);
    fixture.advance(Duration.ofMinutes(5));
    assertThat(fixture.sent(RemoteStateRequest.class)).hasSizeBetween(10, 30);
    assertThat(late.delivered).isEmpty();

    fixture.lost = sent -> sent.content() instanceof DataDigest;
    fixture.advance(Duration.ofMinutes(2));

    assertThat(late.delivered).hasSize(BLOCKS);
  }

  @Test
  void pauseOfASilentPeerOutlastsATimeInWhichItIsNotAhead() {
    fixture.lost = sent -> true;
    late.started();
    reportHeightOf(source);
    fixture.advance(Duration.ofMinutes(5));
    int before = requested().size();
    while (requested().size() == before) {
      fixture.advance(Duration.ofSeconds(1));
    }
    fixture.advance(Duration.ofSeconds(10));

    late.statedHeights.put(source, 0L);
    fixture.advance(Duration.ofSeconds(5));
    reportSourceAndWait(10);

    assertThat(requested()).hasSize(before + 1);
  }

  @Test
  void spanIsHalvedUntilThePeerAnswers() {
    fixture.lost = sent -> sent.content() instanceof DataDigest || isLongerThan(3, sent);
    late.started();
    reportSourceAndWait(30);

    assertThat(late.delivered).hasSize(BLOCKS);
    assertThat(fixture.sent(RemoteStateRequest.class))
        .startsWith(
            new RemoteStateRequest(0, 10),
            new RemoteStateRequest(0, 5),
            new RemoteStateRequest(0, 2),
            new RemoteStateRequest(3, 5),
            new RemoteStateRequest(6, 10),
            new RemoteStateRequest(6, 8),
            new RemoteStateRequest(9, 11));
  }

  private static boolean isLongerThan(int blocks, BlockFixture.Sent sent) {
    return sent.content() instanceof RemoteStateRequest range
        && range.last() - range.first() >= blocks;
  }

  /** Peers with many blocks in their ledgers. */
  private List<Node> ledgers(int count, long first, long height) {
    List<Node> nodes =
        IntStream.range(0, count).mapToObj(i -> fixture.node("ledger" + first + "-" + i)).toList();
    for (Node node : nodes) {
      LongStream.range(first, height)
          .forEach(n -> node.ledger.put(n, FakeCrypto.block(BlockFixture.CHANNEL, n)));
      late.knows(node.started()).statedHeights.put(node, height);
    }
    return nodes;
  }

  /** Learns of a height and gets blocks for this long. */
  private void catchUpWith(long height, Duration time) {
    late.started();
    late.blocks.heightClaimed(height);
    fixture.advance(time);
  }

  private void assertThatAllAreDelivered(long height) {
    assertThat(late.delivered)
        .containsExactlyInAnyOrderElementsOf(LongStream.range(0, height).boxed().toList());
  }

  /** The numbers that were requested, as often as they were. */
  private List<Long> requestedNumbers() {
    return fixture.sent(RemoteStateRequest.class).stream()
        .flatMap(range -> LongStream.rangeClosed(range.first(), range.last()).boxed())
        .toList();
  }

  @Test
  void nodeThatIsFarBehindAsksSeveralPeersAtOnceForDifferentRanges() {
    late.known.clear();
    ledgers(3, 0, 1_000);
    catchUpWith(1_000, Duration.ofSeconds(1));

    assertThatAllAreDelivered(1_000);
    assertThat(requestedNumbers()).hasSize(1_000).doesNotHaveDuplicates();
    assertThat(requested()).contains("ledger0-0", "ledger0-1", "ledger0-2").hasSizeLessThan(100);
  }

  @Test
  void singleBlockThatIsTooOldToPullIsRequestedAtOnce() {
    missFirstBlockWhilePeerOffersFrom(1);

    assertThatAllAreDelivered(102);
    assertThat(requestedNumbers()).containsExactly(0L);
  }

  @Test
  void singleOldBlockIsPulledIfThePeerStillOffersIt() {
    missFirstBlockWhilePeerOffersFrom(0);

    assertThatAllAreDelivered(102);
    assertThat(requestedNumbers()).isEmpty();
  }

  private void missFirstBlockWhilePeerOffersFrom(long lowest) {
    fixture.lost = sent -> false;
    late.known.clear();
    ledgers(1, 0, 102).getFirst().has(LongStream.range(lowest, 102).toArray());
    late.push(LongStream.range(1, 102).toArray());
    catchUpWith(102, Duration.ofSeconds(1));
  }

  @Test
  void nodeThatIsFarBehindOtherOrganizationsAsksThemAtOnce() {
    late.known.clear();
    late.foreign.addAll(ledgers(3, 0, 1_000));
    late.known.clear();
    late.started();
    late.blocks.heightClaimedByOtherOrg(1_000, fixture.time.now());
    fixture.advance(Duration.ofSeconds(1));

    assertThatAllAreDelivered(1_000);
  }

  @Test
  void blocksThatArriveByRangesAreNotPulled() {
    fixture.lost = sent -> false;
    source.has(LongStream.range(BLOCKS, 1_000).toArray());
    late.statedHeights.put(source, 1_000L);
    catchUpWith(1_000, Duration.ofSeconds(10));

    assertThatAllAreDelivered(1_000);
    assertThat(fixture.sent(DataRequest.class)).isEmpty();
    assertThat(late.rejections()).isEmpty();
  }

  @Test
  void eachPeerHasOneRequestAndFewAreAskedAtATime() {
    late.known.clear();
    ledgers(20, 0, 1_000);
    fixture.lost = sent -> sent.content() instanceof RemoteStateResponse && late.height() > 0;
    catchUpWith(1_000, Duration.ofMillis(500));

    assertThat(requested().subList(1, requested().size()))
        .hasSize(StateTransfer.MAX_REQUESTS)
        .doesNotHaveDuplicates();
  }

  @Test
  void noBlockIsRequestedThatIsTooFarAheadOfAMissingOne() {
    late.known.clear();
    ledgers(3, 0, 1_000);
    fixture.lost =
        sent ->
            sent.content() instanceof RemoteStateResponse(List<Payload> blocks)
                && blocks.getFirst().number() == 11;
    catchUpWith(1_000, Duration.ofSeconds(2));

    assertThat(late.height()).isEqualTo(11);
    long end = 11 + LookAhead.MAX_BLOCKS;
    assertThat(requestedNumbers()).contains(end - 1).allMatch(number -> number < end);
  }

  @Test
  void fewerBlocksAreRequestedAtATimeIfTheyAreLarge() {
    late.known.clear();
    ledgers(3, 10, 1_000);
    late.push(LongStream.range(0, 9).toArray());
    late.push(fixture.block(9, LookAhead.MAX_BYTES / 20));
    fixture.lost = sent -> sent.content() instanceof RemoteStateResponse;
    catchUpWith(1_000, Duration.ofSeconds(2));

    assertThat(requestedNumbers())
        .containsExactlyElementsOf(LongStream.range(10, 29).boxed().toList());
  }

  @Test
  void silentPeerIsLeftToItselfWhileOthersAnswer() {
    late.known.clear();
    ledgers(3, 0, 1_000);
    fixture.lost = sent -> sent.to().equals("ledger0-1");
    catchUpWith(1_000, Duration.ofSeconds(8));

    assertThatAllAreDelivered(1_000);
    assertThat(requested()).filteredOn("ledger0-1"::equals).hasSize(1);
  }

  @Test
  void blocksOfALyingPeerAreRequestedFromOthers() {
    late.known.clear();
    List<Node> all = ledgers(3, 0, 1_000);
    all.getLast().ledger.replaceAll((number, block) -> Bytes.utf8("forged"));
    catchUpWith(1_000, Duration.ofSeconds(8));

    assertThatAllAreDelivered(1_000);
    assertThat(late.rejections()).isNotEmpty().hasSizeLessThan(50);
  }

  @Test
  void peerWhoseLedgerBeginsLaterIsAskedOnlyOnce() {
    late.known.clear();
    ledgers(1, 0, 1_000);
    ledgers(2, 500, 1_000);
    catchUpWith(1_000, Duration.ofSeconds(8));

    assertThatAllAreDelivered(1_000);
    assertThat(requested()).filteredOn(name -> name.startsWith("ledger500")).hasSize(2);
  }

  @Test
  void eachPeerIsTriedOnceMoreWithALongRange() {
    late.known.clear();
    ledgers(4, 0, 100);
    fixture.lost = sent -> sent.content() instanceof DataDigest || isLongerThan(6, sent);
    catchUpWith(100, Duration.ofSeconds(20));

    assertThatAllAreDelivered(100);
    assertThat(fixture.sent)
        .filteredOn(sent -> isLongerThan(6, sent))
        .hasSizeLessThanOrEqualTo(1 + 4);
  }

  @Test
  void peersThatHaveAnsweredAreAskedAgain() {
    late.known.clear();
    ledgers(20, 0, 5_000);
    catchUpWith(5_000, Duration.ofSeconds(5));

    assertThatAllAreDelivered(5_000);
    assertThat(Set.copyOf(requested())).hasSize(StateTransfer.MAX_REQUESTS);
  }

  /** The names of the peers that were asked for ranges, in order. */
  private List<String> requested() {
    return fixture.sent.stream()
        .filter(sent -> sent.content() instanceof RemoteStateRequest)
        .map(BlockFixture.Sent::to)
        .toList();
  }

  @Test
  void anotherPeerIsAskedAtOnceIfOneHasNoBlocks() {
    List<Node> empty = List.of(fixture.node("b"), fixture.node("c"), fixture.node("d"));
    empty.forEach(node -> late.knows(node).statedHeights.put(node, (long) BLOCKS));
    late.started();
    reportSourceAndWait(9);

    assertThat(late.delivered).hasSize(BLOCKS);
  }

  @Test
  void peersOfOtherOrganizationsAreAskedIfTheOwnHaveNoBlocks() {
    late.known.clear();
    late.foreign.add(source);
    Node empty = fixture.node("empty");
    late.knows(empty).started();
    late.statedHeights.put(empty, (long) BLOCKS);
    reportSourceAndWait(9);

    assertThat(late.delivered).hasSize(BLOCKS);
    assertThat(requested()).startsWith("empty", "source");
  }

  @Test
  void anotherPeerIsAskedIfABlockIsInvalid() {
    Node forger = fixture.node("forger").started();
    LongStream.range(0, BLOCKS).forEach(n -> forger.ledger.put(n, Bytes.utf8("forged")));
    late.known.clear();
    late.foreign.add(source);
    late.knows(forger).started();
    late.statedHeights.put(forger, (long) BLOCKS);
    reportSourceAndWait(9);

    assertThat(late.delivered).hasSize(BLOCKS);
    assertThat(requested()).startsWith("forger", "source", "source");
  }

  @Test
  void blocksAreFoundInALedgerThatBeginsLater() {
    Node partial = fixture.node("partial").started();
    LongStream.range(700, 1_000)
        .forEach(n -> partial.ledger.put(n, FakeCrypto.block(BlockFixture.CHANNEL, n)));
    late.known.clear();
    late.knows(partial).started();
    late.statedHeights.put(partial, 1_000L);
    late.blocks.heightClaimed(1_000);
    late.push(999);
    fixture.advance(Duration.ofSeconds(30));

    assertThat(late.delivered)
        .containsExactlyInAnyOrderElementsOf(LongStream.range(700, 1_000).boxed().toList());
    assertThat(late.givenUp).containsExactly("0 to 699");
  }

  @Test
  void lowestMissingBlocksAreRequestedWhileASubscriberWaitsForThem() {
    late.known.clear();
    ledgers(3, 0, 1_000);
    late.push(LongStream.range(300, 310).toArray());
    fixture.advanceMillis(10);
    late.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    catchUpWith(1_000, Duration.ofSeconds(1));

    assertThat(late.delivered)
        .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 310).boxed().toList());
    assertThat(requestedNumbers()).hasSize(300).doesNotHaveDuplicates();
    assertThat(late.rejections()).isEmpty();
  }

  @Test
  void requestsResumeAsSoonAsASubscriberCatchesUp() {
    late.blocks.setAdmission(BlockAdmission.NONE, fixture.time.now());
    late.statedHeights.put(source, 1_000L);
    catchUpWith(1_000, Duration.ofSeconds(1));
    assertThat(requested()).isEmpty();

    late.blocks.setAdmission(BlockAdmission.ALL, fixture.time.now());

    assertThat(requested()).containsExactly("source");
  }

  @Test
  void rangeEndsBeforeABlockInTransitAndTimesOutWhenTheTransferStalls() {
    fixture.lost = sent -> true;
    late.tree.add(source);
    late.receive(source, new DataDigest(0, List.of(BlockName.of(10)), PullType.BLOCK));
    fixture.advanceMillis(60);
    Progress progress = new Progress();
    progress.advance(Progress.STEP_BYTES, fixture.time.now());
    late.transfers.add(new Transfer(source.identity.pkiId(), progress));
    late.statedHeights.put(source, 1_000L);

    catchUpWith(1_000, Duration.ofSeconds(11));

    assertThat(fixture.sent(RemoteStateRequest.class))
        .containsExactly(new RemoteStateRequest(0, 9), new RemoteStateRequest(0, 4));
  }

  @Test
  void peerThatAnswersWithTooManyBlocksIsAskedAgainAfterAPause() {
    fixture.lost = sent -> !(sent.content() instanceof RemoteStateRequest);
    late.statedHeights.put(source, 1_000L);
    catchUpWith(1_000, Duration.ofSeconds(1));

    answer(new RemoteStateResponse(Collections.nCopies(12, payload(0))));
    assertThat(requested()).hasSize(1);
    fixture.advance(Duration.ofSeconds(1));

    assertThat(late.rejections()).containsExactly(Rejection.TOO_MANY_ELEMENTS);
    assertThat(requested()).hasSize(2);
  }

  @Test
  void responseWithoutARequestIsRejected() {
    late.started();

    answer(new RemoteStateResponse(List.of(payload(0))));
    fixture.advance(Duration.ofSeconds(1));

    assertThat(late.delivered).isEmpty();
    assertThat(late.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void blockOutsideTheRequestedRangeIsRejectedAndTheOthersAreDelivered() {
    Node other = fixture.node("other");
    late.knows(other).started();
    late.known.remove(source);
    fixture.lost = sent -> sent.from().equals("other");
    late.statedHeights.put(other, 5L);
    late.blocks.heightClaimed(5);
    fixture.advance(Duration.ofSeconds(9));

    long nonce = other.lastNonce;
    late.receive(
        other.identity,
        new GossipMessage(
            nonce,
            BlockFixture.CHANNEL,
            Tag.CHAN_OR_ORG,
            new RemoteStateResponse(List.of(payload(4), payload(5)))),
        fixture.time.now());
    fixture.advance(Duration.ofSeconds(1));

    assertThat(late.delivered).containsExactly(4L);
    assertThat(late.rejections()).containsExactly(Rejection.UNEXPECTED_ELEMENT);
  }

  private Payload payload(long number) {
    return ((DataMessage) fixture.block(number).content()).payload();
  }

  private void answer(RemoteStateResponse response) {
    late.receive(
        source.identity,
        new GossipMessage(source.lastNonce, BlockFixture.CHANNEL, Tag.CHAN_OR_ORG, response),
        fixture.time.now());
  }

  private void reportSourceAndWait(int seconds) {
    reportHeightOf(source);
    fixture.advance(Duration.ofSeconds(seconds));
  }
}
