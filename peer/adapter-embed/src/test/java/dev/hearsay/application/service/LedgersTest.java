// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.LogCapture;
import java.util.List;
import org.junit.jupiter.api.Test;

class LedgersTest {

  @Test
  void unreadableLedgerIsReportedOncePerChannel() {
    Ledgers ledgers = new Ledgers();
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
