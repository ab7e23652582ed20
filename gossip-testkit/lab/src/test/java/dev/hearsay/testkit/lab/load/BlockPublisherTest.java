// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class BlockPublisherTest {
  private static final long BEGIN = 1_000;
  private static final Workload TEN_A_SECOND = new Workload(3, 16, 10);
  private static final long INTERVAL = Duration.ofMillis(100).toNanos();

  private final List<Integer> published = new ArrayList<>();
  private CompletableFuture<Void> accepted = CompletableFuture.completedFuture(null);
  private final BlockPublisher publisher =
      new BlockPublisher(
          TEN_A_SECOND,
          bytes ->
              new Content.Payload(published.size() + 1L, Bytes.wrap(new byte[bytes]), List.of()),
          block -> {
            published.add(block.block().length());
            return accepted;
          },
          BEGIN);

  @Test
  void publishesBlocksWhenTheyAreDue() {
    assertThat(publisher.publishDue(BEGIN)).isZero();
    assertThat(publisher.publishDue(BEGIN)).isEqualTo(INTERVAL);
    assertThat(publisher.publishDue(BEGIN + INTERVAL - 1)).isEqualTo(1);
    assertThat(published).containsExactly(16);
    assertThat(publisher.publishDue(BEGIN + INTERVAL)).isZero();
    assertThat(published).hasSize(2);
  }

  @Test
  void catchesUpAfterADelay() {
    long late = BEGIN + 5 * INTERVAL;
    for (int i = 0; i < 3; i++) {
      assertThat(publisher.isDone()).isFalse();
      assertThat(publisher.publishDue(late)).isZero();
    }
    assertThat(publisher.isDone()).isTrue();
    assertThat(publisher.publishDue(late)).isEqualTo(Long.MAX_VALUE);
    assertThat(publisher.published()).isEqualTo(3);
  }

  @Test
  void furtherBlocksAreDueAtOnceAndDoNotDelayTheOthers() {
    publisher.publishNow(2);
    for (int i = 0; i < 3; i++) {
      assertThat(publisher.publishDue(BEGIN)).isZero();
    }
    assertThat(publisher.publishDue(BEGIN)).isEqualTo(INTERVAL);
    publisher.publishDue(BEGIN + INTERVAL);
    publisher.publishDue(BEGIN + 2 * INTERVAL);
    assertThat(publisher.isDone()).isTrue();

    publisher.publishNow(1);
    assertThat(publisher.isDone()).isFalse();
    publisher.publishDue(BEGIN + 2 * INTERVAL);
    assertThat(publisher.isDone()).isTrue();
    assertThat(publisher.published()).isEqualTo(6);
  }

  @Test
  void waitsWhileNodesCannotTakeABlock() {
    accepted = new CompletableFuture<>();
    publisher.publishDue(BEGIN);
    assertThat(publisher.publishDue(BEGIN + INTERVAL)).isPositive();
    assertThat(published).hasSize(1);

    accepted.complete(null);
    assertThat(publisher.publishDue(BEGIN + INTERVAL)).isZero();
    assertThat(published).hasSize(2);
  }

  @Test
  void isDoneWhenTheLastBlockIsAccepted() {
    long late = BEGIN + 5 * INTERVAL;
    publisher.publishDue(late);
    publisher.publishDue(late);
    accepted = new CompletableFuture<>();
    publisher.publishDue(late);
    assertThat(publisher.isDone()).isFalse();
    accepted.complete(null);
    assertThat(publisher.isDone()).isTrue();
  }

  @Test
  void throwsIfANodeRejectsABlock() {
    accepted = CompletableFuture.failedFuture(new IllegalStateException("the node has stopped"));
    publisher.publishDue(BEGIN);
    assertThatExceptionOfType(CompletionException.class)
        .isThrownBy(() -> publisher.publishDue(BEGIN + INTERVAL))
        .withMessageContaining("the node has stopped");
  }

  @Test
  void workloadCanBeGivenByItsDuration() {
    assertThat(new Workload(7, 16, 50).lasting(Duration.ofSeconds(20)))
        .isEqualTo(new Workload(1_000, 16, 50));
    assertThat(new Workload(7, 16, 0.5).lasting(Duration.ofSeconds(3)).blocks()).isEqualTo(2);
  }

  @Test
  void invalidWorkloadIsRejectedWithTheNameOfTheOption() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Workload(-1, 1, 1))
        .withMessageStartingWith("--blocks -1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Workload(1, 1 << 30, 1))
        .withMessageStartingWith("--block-size");
    for (double rate : new double[] {0, -1, 1e9, Double.NaN}) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> new Workload(1, 1, rate))
          .withMessageStartingWith("--rate");
    }
  }
}
