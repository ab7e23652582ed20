// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.ServiceSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadReceiptsTest {

  private record Report(Load blocks, Load others) {}

  private final List<Report> reports = new ArrayList<>();

  @Test
  void readMessagesAreReportedInGroups() {
    ReadReceipts receipts = tally(new Load(160, 1_600));

    for (int i = 0; i < 25; i++) {
      receipts.receipt(true, 1).run();
    }

    assertThat(reports)
        .containsExactly(
            new Report(new Load(10, 10), Load.NONE), new Report(new Load(10, 10), Load.NONE));
  }

  @Test
  void largeMessageIsReportedImmediately() {
    ReadReceipts receipts = tally(new Load(160, 1_600));

    receipts.receipt(false, 100).run();

    assertThat(reports).containsExactly(new Report(Load.NONE, new Load(1, 100)));
  }

  @Test
  void eachMessageIsReportedIfTheLimitIsSmall() {
    ReadReceipts receipts = tally(new Load(1, 1));

    receipts.receipt(true, 1).run();
    receipts.receipt(false, 1).run();

    assertThat(reports).hasSize(2);
  }

  @Test
  void readBytesAreReportedSoonEvenIfTheLimitIsLarge() {
    tally(new Load(160, 1L << 30)).receipt(true, 64 << 10).run();

    assertThat(reports).hasSize(1);
  }

  private ReadReceipts tally(Load bound) {
    return new ReadReceipts(
        ServiceSettings.defaults().withUnread(bound),
        (blocks, others) -> reports.add(new Report(blocks, others)));
  }
}
