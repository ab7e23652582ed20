// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.examples.pem;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemReaderTest {
  @Test
  void fileOfTheFinderIsNotASecondKey(@TempDir Path keystore) throws IOException {
    Files.createFile(keystore.resolve(".DS_Store"));
    Path key = Files.createFile(keystore.resolve("priv_sk"));

    assertThat(PemReader.onlyFileIn(keystore)).isEqualTo(key);
  }
}
