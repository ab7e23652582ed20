// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import dev.hearsay.fixtures.LogCapture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LedgersTest {

  private Duration elapsed = Duration.ZERO;
  private final Ledgers ledgers = new Ledgers(() -> new Now(elapsed.toNanos(), Instant.EPOCH));

  @Test
  void unreadableLedgerIsReportedAgainAfterAMinute() {
    ChannelId channel = ChannelId.of("one");
    ledgers.put(
        channel,
        number -> {
          throw new IllegalStateException("damaged");
        });
    try (LogCapture log = new LogCapture(Ledgers.class.getName())) {
      for (int second : List.of(0, 59, 61)) {
        elapsed = Duration.ofSeconds(second);
        assertThat(ledgers.of(channel).read(second)).isEmpty();
      }

      assertThat(log.lines())
          .satisfiesExactly(
              line -> assertThat(line).contains("block 0 "),
              line -> assertThat(line).contains("block 61 "));
    }
  }

  @Test
  void unreadableLedgerIsReportedOncePerChannel() {
    try (LogCapture log = new LogCapture(Ledgers.class.getName())) {
      for (ChannelId channel : List.of(ChannelId.of("one"), ChannelId.of("two"))) {
        ledgers.put(
            channel,
            number -> {
              throw new IllegalStateException("damaged");
            });
        assertThat(ledgers.of(channel).read(7)).isEmpty();
        assertThat(ledgers.of(channel).read(8)).isEmpty();
      }

      assertThat(log.lines())
          .satisfiesExactly(
              line -> assertThat(line).startsWith("WARN cannot serve block 7 of channel 'one'"),
              line -> assertThat(line).startsWith("WARN cannot serve block 7 of channel 'two'"));
    }
  }
}
