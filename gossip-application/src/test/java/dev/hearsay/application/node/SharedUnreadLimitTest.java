// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limit on the unread messages of all subscribers together. */
class SharedUnreadLimitTest {

  private static final Now NOW = new Now(0, Instant.EPOCH);
  private static final int BLOCK_BYTES = 1 << 20;
  private static final int CHANNELS = 12;

  private final OutputLog outputs = new OutputLog();
  private final List<Long> timers = new ArrayList<>();
  private final Subscribers subscribers =
      new Subscribers(
          ServiceSettings.defaults(),
          Load.NONE,
          outputs,
          new Rejections(event -> {}),
          (delay, id) -> timers.add(id),
          now -> {});

  SharedUnreadLimitTest() {
    subscribers.limit(8L * BLOCK_BYTES, NOW);
    for (int id = 0; id < CHANNELS; id++) {
      subscribers.add(id, new Interest(List.of(), channel(id)), NOW);
    }
  }

  private static ChannelId channel(int id) {
    return ChannelId.of("channel" + id);
  }

  private BlockAdmission admission(int id) {
    return subscribers.admission(channel(id));
  }

  private static ChannelMessage message(int id, Content content) {
    GossipMessage message = new GossipMessage(0, channel(id), TagRules.tagFor(content), content);
    return new ChannelMessage(
        channel(id),
        new SignedMessage(Envelope.unsigned(Bytes.wrap(new byte[BLOCK_BYTES])), message));
  }

  private void deliver(int id, boolean isInOrder) {
    Content block = new Content.DataMessage(new Content.Payload(1, Bytes.EMPTY, List.of()));
    subscribers.delivered(message(id, block), isInOrder, NOW);
  }

  private void fillBehindAGap(int id) {
    while (admission(id) == BlockAdmission.ALL) {
      deliver(id, false);
    }
  }

  @Test
  void stalledChannelLeavesRoomForTheOthers() {
    fillBehindAGap(0);

    assertThat(outputs.delivered()).hasSize(5);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NEAR);
    assertThat(admission(1)).isEqualTo(BlockAdmission.ALL);
  }

  @Test
  void gapsInManyChannelsFillTheLimitButEveryChannelStillAcceptsItsNextBlock() {
    IntStream.range(0, CHANNELS).forEach(this::fillBehindAGap);

    assertThat(outputs.delivered()).hasSize(9);
    assertThat(IntStream.range(0, CHANNELS).mapToObj(this::admission))
        .containsOnly(BlockAdmission.NEXT);
    assertThat(timers).as("no subscriber is lagging").isEmpty();
  }

  @Test
  void subscriberOverItsShareMustReadItsRangesBeforeItGetsMore() {
    fillBehindAGap(0);

    deliver(0, true);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NEAR);
    deliver(0, true);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NONE);

    subscribers.read(new Command.SubscriberRead(0, new Load(1, BLOCK_BYTES), Load.NONE), NOW);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NEAR);
  }

  @Test
  void rangesAreAcceptedOnlyWhileTheOthersLeaveRoomForThem() {
    IntStream.range(0, 3).forEach(this::fillBehindAGap);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NEXT);

    subscribers.remove(1, NOW);

    assertThat(admission(0)).isEqualTo(BlockAdmission.NEAR);
  }

  @Test
  void subscriberWithoutRoomForRangesMustReadABlockBeforeItGetsAnother() {
    IntStream.range(0, 3).forEach(this::fillBehindAGap);

    deliver(0, true);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NONE);
    assertThat(timers).containsExactly(0L);

    subscribers.read(new Command.SubscriberRead(0, new Load(1, BLOCK_BYTES), Load.NONE), NOW);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NEXT);
  }

  @Test
  void unsubscribingReleasesTheShare() {
    IntStream.range(0, CHANNELS).forEach(this::fillBehindAGap);

    subscribers.remove(0, NOW);

    assertThat(admission(1)).isEqualTo(BlockAdmission.ALL);
  }

  @Test
  void subscriberIsOverItsShareOnlyWhileTheOthersHoldTheRest() {
    IntStream.range(0, 3).forEach(i -> deliver(0, false));
    deliver(1, false);
    deliver(2, false);
    assertThat(admission(0)).isEqualTo(BlockAdmission.ALL);

    deliver(3, false);
    assertThat(admission(0)).isEqualTo(BlockAdmission.NEAR);
    assertThat(admission(3)).isEqualTo(BlockAdmission.ALL);

    subscribers.read(new Command.SubscriberRead(1, new Load(1, BLOCK_BYTES), Load.NONE), NOW);
    assertThat(admission(0)).isEqualTo(BlockAdmission.ALL);
  }

  @Test
  void lowerLimitAppliesToBlocksThatAreAlreadyHeld() {
    deliver(0, false);

    subscribers.limit(BLOCK_BYTES, NOW);

    assertThat(admission(0)).isEqualTo(BlockAdmission.NEXT);
    assertThat(admission(1)).isEqualTo(BlockAdmission.ALL);
  }

  @Test
  void unsubscribingReleasesTheRoomForOtherMessages() {
    Content other = new Content.LeadershipMessage(PkiId.NONE, new PeerTime(1, 1), false);
    subscribers.delivered(message(0, other), NOW);

    subscribers.remove(0, NOW);
    subscribers.delivered(message(1, other), NOW);

    assertThat(outputs.delivered()).containsExactly(0L, 1L);
  }

  @Test
  void otherMessagesShareOneEighthOfTheLimit() {
    Content other = new Content.LeadershipMessage(PkiId.NONE, new PeerTime(1, 1), false);

    IntStream.range(0, CHANNELS).forEach(id -> subscribers.delivered(message(id, other), NOW));

    assertThat(outputs.delivered()).hasSize(1);
  }
}
