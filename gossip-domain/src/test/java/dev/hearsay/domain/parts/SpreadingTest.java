// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static dev.hearsay.domain.parts.PartsFixture.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.parts.PartsFixture.Node;
import dev.hearsay.domain.parts.PartsFixture.Sent;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.time.SlowLink;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Correct members, with and without lost messages. */
final class SpreadingTest {

  private static final int PARTS = 16;

  private final PartsFixture fixture = new PartsFixture();
  private final Node source = fixture.node();
  private final Node a = fixture.node();
  private final Node b = fixture.node();
  private final Node c = fixture.node();
  private final Node d = fixture.node();
  private final List<Node> members = List.of(a, b, c, d);

  private void assertAllHave(Long... numbers) {
    members.forEach(member -> assertThat(member.delivered).containsExactly(numbers));
  }

  private long sentBy(Node node) {
    return fixture.partsSent(sent -> sent.from().equals(node));
  }

  @ParameterizedTest
  @CsvSource({"true, 250000", "false, 62500"})
  void partsGrowOnFastLinksIfAllMembersAcceptThem(boolean accepts, int partBytes) {
    d.acceptsLargeParts = accepts;
    publishAndWait(fixture.block(1, 2_000_000), 1_000);
    assertThat(partSizes(sent -> true)).containsOnly(62_500);
    fixture.sent.clear();

    publishAndWait(fixture.block(2, 2_000_000), 1_000);

    assertAllHave(1L, 2L);
    assertThat(partSizes(sent -> true)).containsOnly(partBytes);
  }

  private IntStream partSizes(Predicate<Sent> which) {
    return fixture.sent.stream()
        .filter(Sent::isPart)
        .filter(which)
        .mapToInt(sent -> ((PartMessage.Part) sent.message()).bytes().length());
  }

  @Test
  void sourceSendsOneCopyAndEveryMemberReceivesOne() {
    publishAndWait(fixture.block(1), 1_000);

    assertAllHave(1L);
    assertThat(sentBy(source)).isEqualTo(PARTS);
    for (Node member : members) {
      assertThat(sentBy(member)).isEqualTo(3 * PARTS / 4);
      assertThat(fixture.partsSent(sent -> sent.to().equals(member))).isEqualTo(PARTS);
      assertThat(member.events.rejections()).isEmpty();
    }
    assertThat(fixture.time.pending()).as("timers when idle").isZero();
  }

  @Test
  void smallBlockIsNotSplit() {
    source.publish(fixture.block(1, SlowLink.LARGE_BYTES - 1));
    source.publish(fixture.block(2, SlowLink.LARGE_BYTES));

    assertThat(source.parts.recipientsOf(1)).isEmpty();
    assertThat(source.parts.recipientsOf(2)).hasSize(4);
  }

  @Test
  void blockIsSplitOnlyIfHalfOfTheTreeAcceptsParts() {
    source.parts.offer(fixture.block(1), 1, PkiId.NONE, 10, fixture.time.now());
    source.parts.offer(fixture.block(2), 2, PkiId.NONE, 9, fixture.time.now());

    assertThat(source.parts.recipientsOf(1)).isEmpty();
    assertThat(source.parts.recipientsOf(2)).hasSize(4);
  }

  @Test
  void blockIsPushedWholeIfItsManifestCannotBeSigned() {
    source.canSign = false;

    publishAndWait(fixture.block(1), 10);

    assertThat(source.pushedWhole).containsExactly(1L);
    assertThat(source.parts.recipientsOf(1)).isEmpty();
    assertThat(source.events.of(GossipEvent.SigningFailed.class)).hasSize(1);
  }

  @Test
  void partsSufficeIfTheAnnouncementIsLost() {
    fixture.lost = sent -> sent.message() instanceof Announcement;

    publishAndWait(fixture.block(1), 200);

    assertAllHave(1L);
  }

  @Test
  void announcedBlockIsInTransitAndIsNotServedWholeUntilItHasArrived() {
    publishAndWait(fixture.block(1), 10);
    assertThat(a.parts.isInTransit(1)).isTrue();
    assertThat(source.parts.isSending(a.self(), 1)).isTrue();
    assertThat(source.parts.isSending(TestIdentities.pki("fabric"), 1)).isFalse();

    fixture.advanceMillis(200);

    assertThat(a.parts.isInTransit(1)).isFalse();
    assertThat(source.parts.isSending(a.self(), 1)).isFalse();
  }

  @Test
  void memberThatHasTheBlockGetsNoShare() {
    a.has(1);

    publishAndWait(fixture.block(1), 200);

    assertThat(List.of(b, c, d)).allMatch(member -> member.delivered.contains(1L));
    assertThat(fixture.partsSent(sent -> sent.from().equals(source) && sent.to().equals(a)))
        .isZero();
    assertThat(sentBy(source)).isEqualTo(PARTS);
  }

  @Test
  void blockIsNotSentToMembersWhoseLedgersHaveIt() {
    List.of(a, b, c).forEach(member -> member.claimedHeight = 3);
    d.claimedHeight = 2;

    source.publish(fixture.block(1));
    publishAndWait(fixture.block(2), 200);

    assertThat(d.delivered).containsExactly(2L);
    assertThat(fixture.sent).allMatch(sent -> Set.of(source, d).contains(sent.to()));
    assertThat(source.parts.recipientsOf(1)).as("need no whole copy").hasSize(4);
  }

  // ---- repair

  @Test
  void partThatOneMemberMissesIsSentToItDirectly() {
    fixture.lost = sent -> sent.from().equals(a) && sent.to().equals(b);

    publishAndWait(fixture.block(1), 400);

    assertAllHave(1L);
    assertThat(sentBy(source)).isEqualTo(PARTS + PARTS / 4);
    assertThat(sentBy(c)).isEqualTo(3 * PARTS / 4);
    assertThat(source.events.rejections()).isEmpty();
  }

  @Test
  void shareOfADeadRelayIsDealtAgainAndTheRelayIsSkippedNextTime() {
    fixture.lost = sent -> sent.to().equals(a);

    publishAndWait(fixture.block(1), 400);
    assertThat(sentBy(source)).isEqualTo(PARTS + PARTS / 4);
    assertThat(source.blamed(Rejection.PARTS_NOT_RELAYED)).containsExactly(a.id());

    publishAndWait(fixture.block(2), 10);

    assertThat(List.of(b, c, d)).allMatch(member -> member.delivered.equals(List.of(1L, 2L)));
  }

  @Test
  void memberThatHearsOnlyTheSourceGetsTheBlockAfterAPause() {
    fixture.lost = sent -> sent.to().equals(b) && !sent.from().equals(source);

    publishAndWait(fixture.block(1), 1_200);

    assertAllHave(1L);
  }

  @Test
  void repairWaitsLongerWhileALaterBlockIsArriving() {
    fixture.lost = sent -> sent.from().equals(a) && sent.isPart();
    source.publish(fixture.block(1));
    source.publish(fixture.block(2));

    fixture.advanceMillis(260);
    assertThat(b.delivered).isEmpty();
    fixture.advanceMillis(100);

    assertThat(b.delivered).containsExactly(2L, 1L);
  }

  @Test
  void secondRequestIsAnsweredEvenIfLaterBlocksAreWaiting() {
    fixture.lost = sent -> sent.from().equals(a) && sent.isPart();
    LongStream.rangeClosed(1, 3).forEach(number -> source.publish(fixture.block(number, 900_000)));

    fixture.advanceMillis(550);
    assertThat(b.delivered).isEmpty();
    fixture.advanceMillis(100);
    assertThat(b.delivered).contains(1L, 2L);
  }

  @Test
  void lostRepairIsRequestedAgain() {
    fixture.lost =
        sent -> sent.to().equals(b) && sent.message() instanceof Part part && part.index() == 0;
    publishAndWait(fixture.block(1), 400);
    assertThat(b.delivered).isEmpty();

    fixture.lost = sent -> false;
    fixture.advanceMillis(500);

    assertAllHave(1L);
  }

  @Test
  void blockIsAbandonedIfItsSourceDiesHalfway() {
    fixture.lost = sent -> sent.message() instanceof Part part && part.index() > 7;
    publishAndWait(fixture.block(1), 2_000);
    assertThat(a.parts.isInTransit(1)).isTrue();

    fixture.advanceMillis(1_000);

    assertThat(a.parts.isInTransit(1)).isFalse();
    assertThat(a.abandoned).isEqualTo(1);
    assertThat(a.blamed(Rejection.INCOMPLETE_BLOCK)).containsExactly(source.id());
  }

  // ---- flow control

  private List<Long> dealtBlocks() {
    return fixture.sent.stream()
        .flatMap(sent -> sent.message() instanceof Part part ? Stream.of(part) : Stream.empty())
        .map(part -> part.announcement().manifest().number())
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"1500000, 1", "900000, 2", "500000, 4"})
  void onlyAWindowOfBlocksIsDealtUntilMembersAcknowledgeThem(int size, int window) {
    fixture.lost = sent -> sent.message() instanceof Status;

    LongStream.rangeClosed(1, 5).forEach(number -> source.publish(fixture.block(number, size)));
    fixture.advanceMillis(500);
    assertThat(dealtBlocks()).hasSize(window);
    assertThat(source.parts.backlogBytes()).isEqualTo(4L * size * (5 - window));

    fixture.lost = sent -> false;
    fixture.advanceMillis(10_000);

    assertAllHave(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void blocksWhoseAcknowledgmentsWereLostLeaveTheWindowWithALaterBlock() {
    fixture.lost = sent -> sent.message() instanceof Status status && status.number() != 4;

    LongStream.rangeClosed(1, 9).forEach(number -> source.publish(fixture.block(number, 500_000)));
    fixture.advanceMillis(500);

    assertThat(dealtBlocks()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
  }

  @Test
  void partsWaitUntilTheSendQueuesHaveRoom() {
    source.room = 0;
    publishAndWait(fixture.block(1), 1_500);
    assertThat(sentBy(source)).isZero();

    source.room = PARTS;
    fixture.advanceMillis(50);

    assertAllHave(1L);
  }

  @Test
  void windowStaysClosedAsLongAsPartsAreStillLeaving() {
    fixture.lost = sent -> true;
    source.room = 0;
    LongStream.rangeClosed(1, 3).forEach(number -> source.publish(fixture.block(number, 900_000)));

    for (int second = 0; second < 30; second++) {
      source.room = 1;
      fixture.advanceMillis(1_000);
    }

    assertThat(dealtBlocks()).containsExactly(1L, 2L);
    assertThat(sentBy(source)).isEqualTo(30);
  }

  @Test
  void halfFullQueueHoldsBackAnyPublisher() {
    LongStream.range(1, 128).forEach(n -> source.publish(fixture.block(n, SlowLink.LARGE_BYTES)));

    assertThat(source.parts.backlogBytes()).isGreaterThan(Integer.MAX_VALUE);
    assertThat(source.events.rejections()).isEmpty();
  }

  @Test
  void blockBeyondTheQueueLimitIsDroppedAndCounted() {
    LongStream.rangeClosed(1, 5)
        .forEach(n -> source.publish(fixture.block(n, PartsFixture.MAX_BYTES)));

    assertThat(source.events.of(GossipEvent.Dropped.class)).hasSize(1);
    assertThat(source.parts.isSending(a.self(), 5)).isFalse();
  }

  // ---- several sources

  @Test
  void lowestIdDealsABlockThatAllPublishAtOnce() {
    for (long number = 1; number <= 3; number++) {
      long same = number;
      // The copies differ, as they do if they come from different orderers.
      fixture.nodes.reversed().forEach(node -> node.publish(fixture.block(same)));
      fixture.advanceMillis(5_000);
    }

    assertThat(partSizes(sent -> true).sum()).isEqualTo(3 * 4 * BLOCK_BYTES);
    assertThat(partSizes(sent -> sent.from().equals(source)).sum()).isEqualTo(3 * BLOCK_BYTES);
    assertThat(fixture.nodes).allMatch(node -> node.blamed(Rejection.INCOMPLETE_BLOCK).isEmpty());
  }

  @Test
  void blockThatAnotherSourceHasAnnouncedOrSpreadIsNotDealtAgain() {
    d.publish(fixture.block(1));
    fixture.advanceMillis(10);
    publishAndWait(fixture.block(1), 1_000);
    a.publish(fixture.block(1));
    fixture.advanceMillis(5_000);

    assertThat(fixture.partsSent(sent -> true)).isEqualTo(4 * PARTS);
    assertThat(sentBy(d)).isEqualTo(PARTS);
  }

  @Test
  void secondSourceTakesOverIfTheFirstDiesAfterItsAnnouncement() {
    fixture.lost = sent -> sent.from().equals(source) && sent.isPart();

    source.publish(fixture.block(1));
    a.publish(fixture.block(1));
    fixture.advanceMillis(3_500);

    assertThat(List.of(b, c, d)).allMatch(member -> member.delivered.contains(1L));
  }

  private void publishAndWait(SignedMessage block, int millis) {
    source.publish(block);
    fixture.advanceMillis(millis);
  }

  @Test
  void blockIsNotAwaitedFromADisconnectedSourceButItsPartsStillCount() {
    publishAndWait(fixture.block(1), 10);

    a.parts.disconnected(b.self(), fixture.time.now());
    assertThat(a.parts.isInTransit(1)).isTrue();
    a.parts.disconnected(source.self(), fixture.time.now());
    assertThat(a.parts.isInTransit(1)).isFalse();
    assertThat(a.abandoned).isOne();

    fixture.advanceMillis(200);
    assertAllHave(1L);
  }

  @Test
  void sourceDoesNotWaitForTheAcknowledgmentsOfDisconnectedMembers() {
    fixture.lost = sent -> sent.to().equals(source) && !sent.from().equals(a);
    publishAndWait(fixture.block(1), 200);
    source.parts.disconnected(c.self(), fixture.time.now());
    fixture.advanceMillis(25);
    assertThat(source.parts.isSending(b.self(), 1)).as("one of three has the block").isTrue();

    source.parts.disconnected(d.self(), fixture.time.now());
    fixture.advanceMillis(25);

    assertThat(source.parts.isSending(b.self(), 1)).as("one of two has the block").isFalse();
  }

  @Test
  void memberThatHasAcknowledgedABlockMayFetchItWhileOthersStillLackIt() {
    fixture.lost = sent -> sent.to().equals(source) && !sent.from().equals(a);

    publishAndWait(fixture.block(1), 200);

    assertThat(source.parts.isSending(a.self(), 1)).isFalse();
    assertThat(source.parts.isSending(b.self(), 1)).isTrue();
  }
}
