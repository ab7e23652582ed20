// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.wire.der;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoundedFileTest {

  @Test
  void fileIsReadUpToTheLimit(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "0123456789");

    assertThat(BoundedFile.read(file, 10)).contains(Bytes.utf8("0123456789"));
    assertThat(BoundedFile.read(file, 9)).isEmpty();
  }

  @Test
  void endlessFileIsRejected() throws IOException {
    Path endless = Path.of("/dev/zero");
    assumeTrue(Files.exists(endless));

    assertThat(BoundedFile.read(endless, 10)).isEmpty();
  }
}
