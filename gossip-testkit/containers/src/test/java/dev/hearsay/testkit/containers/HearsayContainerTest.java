// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.utility.DockerImageName;

final class HearsayContainerTest {
  /** Beside the length of a block with a configuration that never comes into force. */
  private static final int MARK = 1 << 31;

  @Test
  void blocksAreThoseOfTheLogWhateverTheirConfiguration() throws IOException {
    ByteBuffer log = ByteBuffer.allocate(200).putLong(0);
    append(log, 1, 3, 0);
    append(log, 2, 40, MARK);
    append(log, 3, 3, 0);
    log.putLong(4).putInt(40);

    assertThat(
            HearsayContainer.blockNumbers(new ByteArrayInputStream(log.array(), 0, log.position())))
        .containsExactly(1L, 2L, 3L);
  }

  @Test
  void portsOfTheUserAreExposedBesideThoseOfTheModule(@TempDir Path keys) {
    try (HearsayContainer node =
        new HearsayContainer(DockerImageName.parse("hearsay:any"), "Org1MSP", keys, keys)) {
      assertThat(node.withExposedPorts(7051).getExposedPorts()).containsExactly(9443, 9444, 7051);
    }
  }

  @Test
  void commandOfTheUserIsKeptAndGetsTheOptionsOnce() {
    try (HearsayContainer node = new HearsayContainer(DockerImageName.parse("hearsay:any"))) {
      node.withCommand("node", "--config=/own.yaml").withOptions("--tail");

      node.configure();
      node.configure();

      assertThat(node.getCommandParts()).containsExactly("node", "--config=/own.yaml", "--tail");
    }
  }

  private static void append(ByteBuffer log, long number, int length, int mark) {
    log.putLong(number).putInt(length | mark).put(new byte[length]).putInt(0);
  }
}
