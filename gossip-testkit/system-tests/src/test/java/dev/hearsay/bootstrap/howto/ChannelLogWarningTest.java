// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.fixtures.LogCapture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What a followed channel writes to the node's log. Capturing the lines needs Logback. */
class ChannelLogWarningTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final OrgId ORG = new OrgId("Org1MSP");

  @AutoClose private final MemoryNodes nodes = new MemoryNodes();

  @Test
  void onlyAHeightThatBypassesTheStoreCausesAWarning() {
    try (LogCapture log = new LogCapture("hearsay.node")) {
      GossipService node = nodes.start("a", ORG);
      Bytes block = nodes.authority.newBlock(CHANNEL, 1, Bytes.EMPTY, Bytes.utf8("data"));
      node.follow(
              nodes.authority.newChannel(CHANNEL, ORG), new InMemoryChannelStore(), (_, _) -> {})
          .publish(1, block);
      assertThat(log.lines()).noneMatch(line -> line.contains("bypasses"));

      node.updateLedgerHeight(5, CHANNEL);

      assertThat(log.lines()).anyMatch(line -> line.contains("updateLedgerHeight bypasses"));
    }
  }
}
