// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChannelOrderTest {

  private static final Now NOW = new Now(0, Instant.EPOCH);
  private static final ChannelId TRADE = ChannelId.of("trade");

  private final ChannelOrder order = new ChannelOrder(new Load(3, 100));
  private final List<String> ran = new ArrayList<>();

  private void run(ChannelId channel, String name, long bytes) {
    order.runInTurn(channel, bytes, now -> ran.add(name), NOW);
  }

  @Test
  void pauseDelaysOnlyItsOwnChannel() {
    order.pause(TRADE);
    run(TRADE, "first", 0);
    run(ChannelId.of("other"), "other", 0);
    run(TRADE, "second", 0);

    order.resume(TRADE, NOW);
    run(TRADE, "third", 0);

    assertThat(ran).containsExactly("other", "first", "second", "third");
  }

  @Test
  void waitingActionMayPauseTheChannelAgain() {
    order.pause(TRADE);
    order.runInTurn(TRADE, 0, now -> order.pause(TRADE), NOW);
    run(TRADE, "last", 0);

    order.resume(TRADE, NOW);
    assertThat(ran).isEmpty();
    order.resume(TRADE, NOW);

    assertThat(ran).containsExactly("last");
  }

  @Test
  void nextActionOvertakesTheWaitingOnes() {
    order.pause(TRADE);
    run(TRADE, "waiting", 0);
    order.runNext(TRADE, now -> ran.add("next"), NOW);

    order.resume(TRADE, NOW);

    assertThat(ran).containsExactly("next", "waiting");
  }

  @Test
  void waitingActionsAreLimitedByCount() {
    order.pause(TRADE);
    run(TRADE, "one", 0);
    run(TRADE, "two", 0);
    assertThat(order.isFull(TRADE)).isFalse();

    run(TRADE, "three", 0);

    assertThat(order.isFull(TRADE)).isTrue();
  }

  @Test
  void waitingActionsAreLimitedBySizeUntilTheyRun() {
    order.pause(TRADE);
    order.runInTurn(TRADE, 101, now -> order.pause(TRADE), NOW);
    assertThat(order.isFull(TRADE)).isTrue();

    order.resume(TRADE, NOW);

    assertThat(order.isFull(TRADE)).isFalse();
  }
}
