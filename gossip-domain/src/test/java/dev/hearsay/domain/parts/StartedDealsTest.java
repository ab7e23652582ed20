// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.parts.PartsFixture.Node;
import dev.hearsay.domain.testing.NoCompressor;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A source with two members. Unless a test says otherwise, only the first acknowledges blocks. */
final class StartedDealsTest {

  private static final int SMALL = Layout.MIN_PART_BYTES;

  /** More than half of the time for which an idle block of that size is kept. */
  private static final Duration MOST_OF_THE_RETENTION =
      Layout.of(SMALL, 2).longestGap().multipliedBy(2);

  private final PartsFixture fixture = new PartsFixture();
  private final Node source = fixture.node();
  private final List<Node> members = List.of(fixture.node(), fixture.node());
  private final PartServices services =
      new PartServices(
          PartsFixture.CHANNEL, source, fixture.codec, NoCompressor.queue(), source, source.events);
  private StartedDeals deals = new StartedDeals(services, Long.MAX_VALUE);

  /** Starts dealing a block, and returns its root hash. */
  private Bytes start(long number, int size) {
    SignedMessage block = fixture.block(number, size);
    Bytes whole = block.envelope().payload();
    Announcement announcement = fixture.split(source, number, block).getFirst().announcement();
    MerkleTree tree = new MerkleTree(announcement.manifest().layout().split(whole));
    deals.start(new Deal.Prepared(announcement, whole, tree), source.members(), fixture.time.now());
    return tree.root();
  }

  private void acknowledge(long number, Bytes root) {
    acknowledge(members.getFirst(), number, root);
  }

  private void pass(Duration time) {
    fixture.time.pause(time);
    deals.advance(fixture.time.now());
  }

  /**
   * Starts blocks 0, 1 and so on, which the second member then lacks. Returns their root hashes.
   */
  private List<Bytes> leaveSecondMemberBehind(int blocks) {
    List<Bytes> roots =
        IntStream.range(0, blocks).mapToObj(number -> start(number, SMALL)).toList();
    acknowledge(blocks - 1, roots.getLast());
    return roots;
  }

  private void acknowledge(Node member, long number, Bytes root) {
    deals.receive(
        new Status(number, root, new BitSet()),
        member.self(),
        /* isBlockWaiting= */ false,
        fixture.time.now());
    deals.advance(fixture.time.now());
  }

  @Test
  void atMost128BlocksAreInFlightAndAsManyAreKeptForRepairs() {
    LongStream.range(0, 128).forEach(number -> start(number, SMALL));
    assertThat(deals.hasRoomFor(SMALL, fixture.time.now())).isFalse();

    acknowledge(128, start(128, SMALL));
    start(129, SMALL);

    assertThat(deals.bytes()).isEqualTo((128L + 1) * SMALL);
    assertThat(source.events.of(GossipEvent.BlockPushed.class)).hasSize(130);
  }

  @Test
  void keptBlocksFitInAMembersBufferUnlessThereIsOnlyOne() {
    deals = new StartedDeals(services, 2L * SMALL);
    LongStream.range(0, 3).forEach(number -> acknowledge(number, start(number, SMALL)));
    assertThat(deals.bytes()).isEqualTo(2L * SMALL);

    acknowledge(3, start(3, 3 * SMALL));

    assertThat(deals.dropOldest(/* inFlight= */ false)).isTrue();
    assertThat(deals.isEmpty()).isTrue();
  }

  @Test
  void unacknowledgedBlockIsKeptForAWhileAfterItLeavesTheWindow() {
    start(1, SMALL);
    acknowledge(1, Bytes.utf8("the root of another block"));
    assertThat(deals.inFlight(1)).hasSize(1);

    fixture.time.pause(Duration.ofSeconds(10));
    deals.advance(fixture.time.now());
    assertThat(deals.bytes()).isEqualTo(SMALL);
    fixture.time.pause(Duration.ofSeconds(10));
    deals.advance(fixture.time.now());

    assertThat(deals.isEmpty()).isTrue();
  }

  @Test
  void acknowledgmentKeepsOnlyTheLaterBlocksOfThatMembersBacklog() {
    List<Bytes> roots = leaveSecondMemberBehind(4);
    pass(MOST_OF_THE_RETENTION);

    acknowledge(members.getLast(), 1, roots.get(1));
    pass(MOST_OF_THE_RETENTION);

    assertThat(deals.bytes()).as("blocks 2 and 3").isEqualTo(2L * SMALL);
  }

  @Test
  void reportOfAHeldBlockDoesNotKeepThatBlock() {
    List<Bytes> roots = leaveSecondMemberBehind(2);
    pass(MOST_OF_THE_RETENTION);

    deals.receive(new Held(0, roots.getFirst()), members.getLast().self(), fixture.time.now());
    pass(MOST_OF_THE_RETENTION);

    assertThat(deals.bytes()).as("block 1").isEqualTo(SMALL);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyAMembersFirstAcknowledgmentShowsThatTheWindowIsNotStuck(boolean isFirst) {
    Bytes root = leaveSecondMemberBehind(1).getFirst();
    start(1, SMALL);
    Duration mostOfTheTimeout = Layout.of(SMALL, 2).longestGap().multipliedBy(3).dividedBy(4);
    pass(mostOfTheTimeout);

    acknowledge(isFirst ? members.getLast() : members.getFirst(), 0, root);
    pass(mostOfTheTimeout);

    assertThat(deals.inFlight(1)).hasSize(isFirst ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"4, false", "5, true"})
  void memberIsFarBehindIfItLacksMoreThanHalfOfItsBuffer(int blocks, boolean isFarBehind) {
    deals = new StartedDeals(services, 8L * SMALL);

    leaveSecondMemberBehind(blocks);

    assertThat(deals.isFarBehind(members.getLast().self())).isEqualTo(isFarBehind);
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true"})
  void memberIsFarBehindIfItHoldsMoreThanAnEighthOfItsBuffer(int blocks, boolean isFarBehind) {
    deals = new StartedDeals(services, 16L * SMALL);
    PkiId member = members.getLast().self();

    for (int number = 0; number < blocks; number++) {
      deals.receive(new Held(number, start(number, SMALL)), member, fixture.time.now());
    }

    assertThat(deals.isFarBehind(member)).isEqualTo(isFarBehind);
  }
}
