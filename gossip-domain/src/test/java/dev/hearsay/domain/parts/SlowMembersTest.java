// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.parts.PartsFixture.Node;
import dev.hearsay.domain.parts.PartsFixture.Sent;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A member that cannot keep up gets each part at most once, and delays no other member. */
final class SlowMembersTest {

  /** A member is far behind if it lacks three such blocks, or holds two. */
  private static final int BLOCK_BYTES = PartsFixture.MAX_BYTES / 5;

  private final PartsFixture fixture = new PartsFixture();
  private final Node source = fixture.node();
  private final Node slow = fixture.node();
  private final Node b = fixture.node();
  private final Node c = fixture.node(PartsFixture.MAX_BYTES);

  private void publish(long first, long last) {
    for (long number = first; number <= last; number++) {
      source.publish(fixture.block(number, BLOCK_BYTES));
      fixture.advanceMillis(400);
    }
  }

  private List<Long> blocksSentTo(Node member) {
    return fixture.sent.stream()
        .filter(sent -> sent.isPart() && sent.to().equals(member))
        .map(sent -> ((Part) sent.message()).announcement().manifest().number())
        .distinct()
        .toList();
  }

  // ---- backlog of input

  @Test
  void pausedMemberDoesNotRequestThePartsThatMayBeInItsInput() {
    fixture.lost = sent -> sent.from().equals(b) && sent.to().equals(slow);
    source.publish(fixture.block(1));
    fixture.advanceMillis(200);

    fixture.time.pause(Duration.ofSeconds(1));
    fixture.advanceMillis(25);
    assertThat(fixture.sent).noneMatch(sent -> sent.from().equals(slow) && isStatus(sent));

    fixture.advanceMillis(100);
    assertThat(slow.delivered).containsExactly(1L);
  }

  private static boolean isStatus(Sent sent) {
    return sent.message() instanceof Status;
  }

  @Test
  void lateRelayIsBlamedButCausesNoDuplicatesWhileTheSourceIsBusy() {
    b.room = 0;
    LongStream.rangeClosed(1, 3).forEach(n -> source.publish(fixture.block(n, BLOCK_BYTES)));
    fixture.advanceMillis(300);
    assertThat(source.blamed(Rejection.PARTS_NOT_RELAYED)).contains(b.id());

    b.room = Integer.MAX_VALUE;
    fixture.advanceMillis(1_000);

    assertThat(slow.delivered).containsExactly(1L, 2L, 3L);
    assertThat(slow.events.rejections()).isEmpty();
  }

  // ---- full send queues

  @Test
  void relayKeepsPartsUntilItsSendQueuesHaveRoom() {
    b.room = 0;
    source.publish(fixture.block(1));
    fixture.advanceMillis(200);
    assertThat(b.delivered).containsExactly(1L);
    assertThat(fixture.partsSent(sent -> sent.from().equals(b))).isZero();

    b.room = Integer.MAX_VALUE;
    fixture.advanceMillis(30);

    assertThat(slow.delivered).containsExactly(1L);
    assertThat(fixture.nodes).allMatch(node -> node.events.rejections().isEmpty());
    assertThat(b.parts.usages().getLast().used()).isZero();
  }

  @Test
  void partsThatExceedTheRelaysMemoryAreDroppedAndCounted() {
    c.room = 0;
    fixture.lost = sent -> true;
    for (long number = 1; number <= 8; number++) {
      fixture
          .split(source, number, fixture.block(number, PartsFixture.MAX_BYTES / 10))
          .forEach(part -> c.receive(source, part));
      fixture.advanceMillis(10);
    }

    assertThat(c.delivered).hasSize(8);
    assertThat(c.parts.usages().getLast().used()).isLessThanOrEqualTo(PartsFixture.MAX_BYTES);
    assertThat(c.blamed(Rejection.LANE_FULL)).containsOnly(slow.id(), b.id());
    assertThat(c.events.of(GossipEvent.Dropped.class)).hasSameSizeAs(c.blamed(Rejection.LANE_FULL));

    c.parts.stop();
    assertThat(c.parts.usages().getLast().used()).isZero();
  }

  // ---- no room for complete blocks

  @Test
  void completeBlocksWaitForRoomWithoutExpiring() {
    slow.hasRoomForAssembled = false;
    publish(1, 2);
    fixture.advanceMillis(30_000);
    slow.parts.disconnected(source.self(), fixture.time.now());
    assertThat(slow.delivered).isEmpty();
    assertThat(slow.parts.isArriving(1, fixture.time.now())).isTrue();
    assertThat(slow.parts.firstInTransit()).contains(1L);

    slow.hasRoomForAssembled = true;
    fixture.advanceMillis(30);

    assertThat(slow.delivered).containsExactly(1L, 2L);
    assertThat(slow.events.rejections()).isEmpty();
    assertThat(slow.parts.firstInTransit()).isEmpty();
  }

  @Test
  void majorityWithoutRoomDoesNotDelayTheOtherMembers() {
    slow.hasRoomForAssembled = false;
    b.hasRoomForAssembled = false;
    LongStream.rangeClosed(1, 4).forEach(n -> source.publish(fixture.block(n, BLOCK_BYTES)));
    fixture.advanceMillis(250);

    assertThat(c.delivered).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void blockThatIsEvictedWhileItWaitsDoesNotCountAgainstItsSource() {
    c.acceptsFlowControl = false;
    c.hasRoomForAssembled = false;
    publish(1, 6);

    assertThat(c.blamed(Rejection.OVERLOADED)).isNotEmpty();
    assertThat(c.parts.isInTransit(1)).isTrue();
  }

  // ---- far behind

  @Test
  void memberWithoutRoomIsLeftOutUntilItHasTakenItsBlocks() {
    slow.hasRoomForAssembled = false;
    publish(1, 5);
    slow.hasRoomForAssembled = true;
    fixture.advanceMillis(50);
    publish(6, 6);

    assertThat(blocksSentTo(slow)).containsExactly(1L, 2L, 6L);
    assertThat(b.delivered).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
    assertThat(fixture.nodes).allMatch(node -> node.events.rejections().isEmpty());
  }

  @Test
  void memberThatReadsNothingIsLeftOutAndMayFetchTheBlock() {
    fixture.lost = sent -> sent.to().equals(slow);
    publish(1, 3);
    fixture.sent.clear();
    source.room = 0;
    publish(4, 4);

    assertThat(source.parts.isSending(b.self(), 4)).isTrue();
    assertThat(source.parts.isSending(slow.self(), 4)).isFalse();

    source.room = Integer.MAX_VALUE;
    fixture.advanceMillis(50);
    assertThat(b.delivered).contains(4L);
    assertThat(fixture.sent).noneMatch(sent -> sent.to().equals(slow));
  }

  @Test
  void failedRelayGetsNoShareWhileItIsBehind() {
    fixture.lost = sent -> sent.to().equals(slow);
    for (long number = 1; number <= 6; number++) {
      source.publish(fixture.block(number));
      fixture.advanceMillis(300);
    }

    assertThat(b.delivered).hasSize(6);
    assertThat(source.blamed(Rejection.PARTS_NOT_RELAYED)).containsExactly(slow.id());
  }

  @Test
  void olderMemberNeverSeesTheMessagesForFlowControl() {
    b.acceptsFlowControl = false;
    slow.hasRoomForAssembled = false;
    publish(1, 5);

    assertThat(blocksSentTo(slow)).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(fixture.sent)
        .noneMatch(sent -> sent.message() instanceof Held)
        .noneMatch(sent -> sent.message() instanceof Part part && !part.leftOut().isEmpty());
  }
}
