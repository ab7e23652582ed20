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
      read(receipts, true, 1);
    }

    assertThat(reports)
        .containsExactly(
            new Report(new Load(10, 10), Load.NONE), new Report(new Load(10, 10), Load.NONE));
  }

  @Test
  void largeMessageIsReportedAtOnce() {
    ReadReceipts receipts = tally(new Load(160, 1_600));

    read(receipts, false, 100);

    assertThat(reports).containsExactly(new Report(Load.NONE, new Load(1, 100)));
  }

  @Test
  void eachMessageIsReportedIfTheLimitIsSmall() {
    ReadReceipts receipts = tally(new Load(1, 1));

    read(receipts, true, 1);
    read(receipts, false, 1);

    assertThat(reports).hasSize(2);
  }

  @Test
  void readBytesAreReportedSoonEvenIfTheLimitIsLarge() {
    read(tally(new Load(160, 1L << 30)), true, 64 << 10);

    assertThat(reports).hasSize(1);
  }

  private static ReadReceipts tally(Load bound) {
    return new ReadReceipts(ServiceSettings.defaults().withUnread(bound));
  }

  private void read(ReadReceipts receipts, boolean isBlock, int bytes) {
    receipts.add(
        isBlock, new Load(1, bytes), (blocks, others) -> reports.add(new Report(blocks, others)));
  }
}
