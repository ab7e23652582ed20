// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PemFileTest {

  private static final String CERTIFICATE =
      "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----\n";

  @Test
  void unreadableFileIsEmpty(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("node.pem"), CERTIFICATE);

    assertThat(PemFile.read(file)).isEqualTo(Bytes.utf8(CERTIFICATE));
    assertThat(PemFile.read(folder)).isEqualTo(Bytes.EMPTY);
    assertThat(PemFile.read(folder.resolve("missing.pem"))).isEqualTo(Bytes.EMPTY);
  }
}
