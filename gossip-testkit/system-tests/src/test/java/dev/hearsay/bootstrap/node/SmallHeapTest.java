// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node in a small container gets more blocks than its heap can hold. */
@Timeout(300)
@Tag("slow")
class SmallHeapTest {
  private static final int BLOCKS = 35;
  private static final String MEGABYTE = "1000000";

  @TempDir private Path temporary;
  private final StringWriter err = new StringWriter();

  @Test
  void nodeWithASmallHeapKeepsFewerBlocksAndLivesOn() throws IOException, InterruptedException {
    NodeFolder folder = new NodeFolder(temporary);
    String orderer = folder.ordererOrganization().toString();
    try (SmallNode node = SmallNode.start(folder, folder.channel("one"), folder.channel("two"))) {
      for (String channel : List.of("one", "two")) {
        assertThat(publish(channel, orderer, node.admin())).as(err + node.output()).isZero();
      }

      assertThat(node.height(ChannelId.of("two"))).isEqualTo(BLOCKS + 1);
      assertThat(node.output()).doesNotContain("OutOfMemoryError");
      assertThat(node.isAlive()).isTrue();
    }
  }

  private int publish(String channel, String orderer, Endpoint admin) {
    String[] args = {
      "publish",
      "--channel",
      channel,
      "--orderer",
      orderer,
      "--admin",
      admin.text(),
      "--blocks",
      String.valueOf(BLOCKS),
      "--block-size",
      MEGABYTE
    };
    return Main.run(args, new PrintWriter(new StringWriter()), new PrintWriter(err, true));
  }
}
