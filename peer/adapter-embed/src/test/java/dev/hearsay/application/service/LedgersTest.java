// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.BlockLogReadException;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import dev.hearsay.fixtures.LogCapture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LedgersTest {

  private Duration elapsed = Duration.ZERO;
  private final Reports reports = new Reports();
  private final Ledgers ledgers =
      new Ledgers(() -> new Now(elapsed.toNanos(), Instant.EPOCH), reports);

  private static final class Reports implements GossipMetrics {
    final List<GossipEvent> received = new ArrayList<>();

    @Override
    public void on(GossipEvent event) {
      received.add(event);
    }
  }

  @Test
  void everyFailedReadIsCountedButAMissingBlockIsNot() {
    ChannelId channel = ChannelId.of("one");
    ledgers.put(
        channel,
        number -> {
          if (number == 7) {
            throw new IllegalStateException("timeout");
          }
          return Optional.empty();
        });

    for (long number : List.of(7, 8, 7)) {
      assertThat(ledgers.of(channel).read(number)).isEmpty();
    }

    assertThat(reports.received)
        .hasSize(2)
        .containsOnly(new GossipEvent.BlockUnreadable(channel, 7));
  }

  @Test
  void repairIsAdvisedForABlockLogButNotForTheLedgerOfAnApplication() {
    UncheckedIOException failure = new UncheckedIOException("bad sector", new IOException());
    ledgers.put(
        ChannelId.of("file"),
        number -> {
          throw new BlockLogReadException(failure, "restart the node");
        });
    ledgers.put(
        ChannelId.of("database"),
        number -> {
          throw failure;
        });

    try (LogCapture log = new LogCapture(Ledgers.class.getName())) {
      assertThat(ledgers.of(ChannelId.of("file")).read(7)).isEmpty();
      assertThat(ledgers.of(ChannelId.of("database")).read(7)).isEmpty();

      assertThat(log.lines())
          .satisfiesExactly(
              line -> assertThat(line).endsWith("(bad sector): check the disk; restart the node"),
              line -> assertThat(line).contains("'database'").doesNotContain("disk", "restart"));
    }
  }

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
