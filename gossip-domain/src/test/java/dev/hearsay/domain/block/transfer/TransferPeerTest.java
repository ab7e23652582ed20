// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.testing.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the answers of a peer say about the next request to it. */
final class TransferPeerTest {

  private final VirtualTime time = new VirtualTime();
  private final TransferPeer peer = new TransferPeer();

  private void answers(int times) {
    for (int i = 0; i < times; i++) {
      peer.answered(new RemoteStateRequest(5, 5 + peer.span()));
    }
  }

  private void silences(int times) {
    for (int i = 0; i < times; i++) {
      peer.silent(new RemoteStateRequest(5, 5 + peer.span()), time.now());
    }
  }

  @Test
  void spanIsHalvedAfterSilenceAndDoubledAfterTwoAnswers() {
    silences(2);
    assertThat(peer.span()).isEqualTo(2);

    answers(1);
    assertThat(peer.span()).isEqualTo(2);
    answers(1);
    assertThat(peer.span()).isEqualTo(4);
    answers(100);
    assertThat(peer.span()).isEqualTo(StateTransfer.MAX_SPAN);
  }

  @Test
  void doubledSpanThatFailsIsTriedAgainMuchLater() {
    silences(1);
    answers(2);
    silences(1);
    assertThat(peer.span()).isEqualTo(5);

    answers(31);
    assertThat(peer.span()).isEqualTo(5);
    answers(1);
    assertThat(peer.span()).isEqualTo(10);
  }

  @Test
  void shorterRangesAtTheEndOfAGapDoNotDoubleTheSpan() {
    silences(1);
    for (int i = 0; i < 10; i++) {
      peer.answered(new RemoteStateRequest(7, 7));
    }

    assertThat(peer.span()).isEqualTo(5);
  }

  @Test
  void peerThatIsSilentAboutASingleBlockPausesForASecondAndThenLongerUpToAMinute() {
    silences(4);
    assertThat(peer.span()).isZero();
    assertThat(peer.pauseLeft(time.now())).isZero();

    silences(1);
    assertThat(peer.pauseLeft(time.now()))
        .isBetween(Duration.ofMillis(750), Duration.ofMillis(1_000));
    silences(1);
    assertThat(peer.pauseLeft(time.now()))
        .isBetween(Duration.ofMillis(1_500), Duration.ofMillis(2_000));
    silences(20);
    assertThat(peer.pauseLeft(time.now()))
        .isBetween(Duration.ofSeconds(45), Duration.ofSeconds(60));

    time.advance(Duration.ofSeconds(60));
    assertThat(peer.pauseLeft(time.now())).isZero();
  }

  @Test
  void blockIsAbsentForAMinuteAfterAnAnswerWithoutIt() {
    peer.lacks(7, time.now());
    assertThat(peer.absentBelow(time.now())).isEqualTo(8);

    time.advance(Duration.ofMinutes(1));
    assertThat(peer.absentBelow(time.now())).isZero();
  }
}
