// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.pki.TlsFileReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NetworkKeysTest {
  @Test
  void certificatesAreValidInAVmWhoseClockIsMonthsBehind(@TempDir Path directory)
      throws IOException {
    NodeNames names = new NodeNames(List.of("Org1MSP"), List.of("Org1MSP"));
    NodeAddresses node = names.planned().getFirst();
    NetworkKeys keys =
        NetworkKeys.in(
            directory.resolve("keys"), names, KeyAlgorithm.P256.algorithm(), "localhost");
    Instant inVm = Instant.now().minus(Duration.ofDays(300));

    for (Path file :
        List.of(
            keys.of(node).tlsFolder().resolve("server.crt"), keys.clientOf(node).certificate())) {
      assertThat(TlsFileReader.certificates(file).getFirst().getNotBefore()).isBefore(inVm);
    }
  }
}
