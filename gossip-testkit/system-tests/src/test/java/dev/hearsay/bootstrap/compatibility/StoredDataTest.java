// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.BlockLogDirectory;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens data directories that releases wrote. Each node joined a Fabric channel by command with
 * block 21, backfilled the earlier blocks, and stored no private data.
 */
class StoredDataTest {
  private static final int HEIGHT = 44;

  @TempDir private Path data;
  @TempDir private Path keys;

  @ParameterizedTest
  @CsvSource({
    "f99477bf, 21",
    "58e32d3d, 0",
    "ea195f0c, 0",
    "5265ede2, 0",
    "762d4229, 0",
    "68e2ab74, 0",
    "0d6ac458, 0",
    "127530b7, 0",
    "37434f7f, 0",
    "0dc0f80a, 0",
    "b562afb0, 0"
  })
  void everyBlockIsReadWithoutAWarning(String release, long firstVerified) throws IOException {
    unpack("data-" + release + ".zip", data);
    CryptoAdapter crypto = new SampleNetwork(keys).crypto();
    JoinBlock joined = ChannelFile.load(onlyFileIn(DataDirectory.channels(data)));
    BlockLogDirectory ledgers =
        new BlockLogDirectory(DataDirectory.ledgers(data), crypto, new FabricBlockFormat());

    try (LogCapture log = new LogCapture("hearsay");
        LogCapture libraryLog = new LogCapture("dev.hearsay.application.ledger");
        BackfillableLedger ledger = (BackfillableLedger) ledgers.open(joined)) {
      MvTransientStore.open(data.resolve("transientstore.mv"), 64 << 20).close();

      assertThat(ledger.first()).isZero();
      assertThat(ledger.firstVerified()).isEqualTo(firstVerified);
      assertThat(ledger.height()).isEqualTo(HEIGHT);
      for (int number = 1; number < HEIGHT; number++) {
        BlockLink previous = crypto.service().linkOf(ledger.read(number - 1L).orElseThrow());
        BlockLink block = crypto.service().linkOf(ledger.read(number).orElseThrow());
        assertThat(block.isKnown()).isTrue();
        assertThat(block.previousHash()).isEqualTo(previous.hash());
      }
      assertThat(libraryLog.lines()).isEmpty();
      assertThat(log.lines()).allMatch(line -> line.startsWith("INFO"));
    }
  }

  private static Path onlyFileIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return assertThat(files).singleElement().actual();
    }
  }

  static void unpack(String resource, Path data) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(
            Objects.requireNonNull(StoredDataTest.class.getResourceAsStream(resource)))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = data.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
  }
}
