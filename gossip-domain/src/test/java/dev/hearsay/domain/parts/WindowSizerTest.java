// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A source that always has another block, on a link that sends one block after another. */
final class WindowSizerTest {

  private record InFlight(WindowSizer.Start start, int size, long deliveredNanos) {}

  private final WindowSizer sizer = new WindowSizer();
  private final Queue<InFlight> inFlight = new ArrayDeque<>();
  private long nanos;
  private long linkFreeNanos;
  private int megabits = 1_000;
  private int roundTripMillis = 120;
  private int blockBytes = 1_000_000;
  private int mostBlocks;

  private Now now() {
    return new Now(nanos, Instant.EPOCH);
  }

  private long bytesWithNextBlock() {
    return blockBytes + inFlight.stream().mapToLong(InFlight::size).sum();
  }

  /** Returns the share of the link's capacity that was delivered. */
  private double runMillis(long millis) {
    long begin = nanos;
    long busyNanos = 0;
    mostBlocks = 0;
    while (nanos - begin < Duration.ofMillis(millis).toNanos()) {
      while (sizer.allows(inFlight.size() + 1, bytesWithNextBlock(), now())) {
        linkFreeNanos = Math.max(linkFreeNanos, nanos) + nanosToSend(blockBytes);
        WindowSizer.Start start = sizer.start(inFlight.size() + 1, bytesWithNextBlock(), now());
        inFlight.add(new InFlight(start, blockBytes, linkFreeNanos + roundTripMillis * 1_000_000L));
      }
      mostBlocks = Math.max(mostBlocks, inFlight.size());
      InFlight first = inFlight.remove();
      nanos = Math.max(nanos, first.deliveredNanos());
      sizer.delivered(first.start(), first.size(), now());
      busyNanos += nanosToSend(first.size());
    }
    return (double) busyNanos / (nanos - begin);
  }

  private long nanosToSend(int bytes) {
    return bytes * 8_000L / megabits;
  }

  @ParameterizedTest
  @CsvSource({"100000, 120", "1000000, 120", "1000000, 450", "10000000, 120"})
  void longFastLinkIsFullAfterEightRoundTrips(int size, int roundTrip) {
    blockBytes = size;
    roundTripMillis = roundTrip;
    runMillis(8L * roundTrip);

    assertThat(runMillis(3_000)).isGreaterThan(0.95);
  }

  @Test
  void windowStaysAtTwiceWhatTheLinkHolds() {
    runMillis(60_000);

    assertThat(mostBlocks).isBetween(30, 33);
  }

  @ParameterizedTest
  @CsvSource({"20, 2000000, 2", "20, 100000, 20", "100, 1000000, 2", "1000, 10000000, 2"})
  void shortLinkKeepsTheMinimumWindow(int rate, int size, int blocks) {
    megabits = rate;
    blockBytes = size;
    roundTripMillis = 10;

    assertThat(runMillis(60_000)).isGreaterThan(0.99);
    assertThat(mostBlocks).isEqualTo(blocks);
  }

  @Test
  void windowShrinksWhenTheLinkSlowsDown() {
    runMillis(2_000);
    megabits = 20;
    runMillis(20_000);

    assertThat(runMillis(10_000)).isGreaterThan(0.99);
    assertThat(mostBlocks).isEqualTo(2);
  }

  @Test
  void linkIsFilledAgainAfterItsLatencyHasRisen() {
    roundTripMillis = 10;
    runMillis(2_000);
    roundTripMillis = 300;
    runMillis(6_000);

    assertThat(runMillis(3_000)).isGreaterThan(0.95);
  }

  @Test
  void linkIsFilledAgainAfterTheBlocksHaveGrown() {
    blockBytes = 100_000;
    runMillis(2_000);
    blockBytes = 10_000_000;
    runMillis(7_000);

    assertThat(runMillis(3_000)).isGreaterThan(0.95);
  }

  @Test
  void windowReturnsToItsMinimumWhenNothingIsDelivered() {
    runMillis(2_000);
    assertThat(sizer.allows(3, 3_000_000, now())).isTrue();

    nanos += Duration.ofSeconds(1).toNanos();

    assertThat(sizer.allows(3, 3_000_000, now())).isFalse();
    assertThat(sizer.allows(2, 3_000_000, now())).isTrue();
  }
}
