// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Output.Replied;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PublishBackpressureTest {

  private static final ChannelId BUSY = ChannelId.of("busy");

  private final OutputLog recorded = new OutputLog();
  private Load unpushed = Load.NONE;
  private Load unsplit = Load.NONE;
  private boolean isCongested;
  private long millis;
  private final PublishBackpressure backpressure =
      new PublishBackpressure(
          ServiceSettings.defaults()
              .with(settings -> {
                settings.unpushed = new Load(3, 100);
                settings.maxWaitingPublishers = 2;
              }),
          channel -> channel.equals(BUSY) ? unpushed : Load.NONE,
          channel -> channel.equals(BUSY) ? unsplit : Load.NONE,
          _ -> isCongested,
          () -> new Now(TimeUnit.MILLISECONDS.toNanos(millis), Instant.EPOCH),
          recorded);

  @Test
  void publisherContinuesAtOnceBelowTheLimit() {
    unpushed = new Load(1, 100);
    publish(1);

    assertThat(recorded.replies()).containsExactly(new Replied(1, new Reply.Done()));
  }

  @Test
  void publisherWaitsWhileTooManyBytesAreQueued() {
    unpushed = new Load(1, 101);
    publish(1);
    publish(2);
    backpressure.release();
    assertThat(recorded.replies()).isEmpty();

    unpushed = new Load(1, 99);
    backpressure.release();

    assertThat(recorded.replies())
        .containsExactly(new Replied(1, new Reply.Done()), new Replied(2, new Reply.Done()));
  }

  @Test
  void onlyAPublisherThatRunsAheadWaitsForCongestedPeers() {
    unpushed = new Load(1, 1);
    isCongested = true;
    publish(1);
    backpressure.published(BUSY, 2, /* runsAhead= */ true);
    backpressure.release();
    assertThat(recorded.replies()).containsExactly(new Replied(1, new Reply.Done()));

    isCongested = false;
    backpressure.release();

    assertThat(recorded.replies()).endsWith(new Replied(2, new Reply.Done()));
  }

  @Test
  void backlogOfOneChannelDoesNotDelayAnother() {
    unpushed = new Load(4, 400);
    unsplit = new Load(0, 400);
    publish(1);

    backpressure.published(ChannelId.of("quiet"), 2, /* runsAhead= */ false);
    backpressure.release();

    assertThat(recorded.replies()).containsExactly(new Replied(2, new Reply.Done()));
  }

  @Test
  void publisherWaitsWhileTooManyBlocksAreQueued() {
    unpushed = new Load(4, 4);
    publish(1);

    assertThat(recorded.replies()).isEmpty();
  }

  @Test
  void largeBlocksGetTheTimeOfASlowLinkBeforeTheyCountAsStuck() {
    unpushed = new Load(4, 4_000_000);
    publish(1);
    at(9_999);
    assertThat(recorded.replies()).isEmpty();
    at(10_000);

    assertThat(recorded.replies()).hasSize(1);
  }

  @Test
  void blocksThatWaitToBeSplitNeverCountAsStuck() {
    unsplit = new Load(0, 101);
    publish(1);
    at(600_000);
    assertThat(recorded.replies()).isEmpty();

    unsplit = Load.NONE;
    backpressure.release();

    assertThat(recorded.replies()).hasSize(1);
  }

  @Test
  void peersThatReadNothingDelayAPublisherForALimitedTime() {
    unpushed = new Load(4, 400);
    publish(1);
    at(1_999);
    assertThat(recorded.replies()).isEmpty();
    at(2_000);
    assertThat(recorded.replies()).containsExactly(new Replied(1, new Reply.Done()));

    unpushed = new Load(5, 500);
    publish(2);
    assertThat(recorded.replies()).hasSize(2);
    unpushed = new Load(8, 800);
    publish(3);
    assertThat(recorded.replies()).hasSize(2);
  }

  @Test
  void publisherWaitsWhileSlowPeersMakeProgress() {
    unpushed = new Load(90, 900);
    publish(1);
    for (int second = 1; second < 60; second++) {
      unpushed = new Load(90 - second, 900);
      at(second * 1_000L);
    }

    assertThat(recorded.replies()).isEmpty();
  }

  @Test
  void queueCountsAgainWhenItHasMadeProgress() {
    unpushed = new Load(4, 400);
    publish(1);
    at(2_000);
    unpushed = Load.NONE;
    publish(2);
    assertThat(recorded.replies()).hasSize(2);

    unpushed = new Load(4, 400);
    publish(1);
    assertThat(recorded.replies()).hasSize(2);
  }

  private void at(long time) {
    millis = time;
    backpressure.release();
  }

  @Test
  void numberOfWaitingPublishersIsLimited() {
    unpushed = new Load(1, 101);
    publish(1);
    publish(2);

    assertThat(backpressure.admitOrReject(3)).isFalse();
    assertThat(recorded.replies()).containsExactly(new Replied(3, new Reply.TooManyWaiting(2)));
  }

  private void publish(long ticket) {
    assertThat(backpressure.admitOrReject(ticket)).isTrue();
    backpressure.published(BUSY, ticket, /* runsAhead= */ false);
    backpressure.release();
  }
}
