// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.DiskStore;
import dev.hearsay.ledger.peer.BlockLogDirectory;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens data directories that releases wrote. */
class StoredDataTest {
  private static final int HEIGHT = 44;

  @TempDir private Path data;
  @TempDir private Path keys;
  @AutoClose private final LogCapture log = new LogCapture("hearsay");
  @AutoClose private final LogCapture libraryLog = new LogCapture("dev.hearsay");
  private CryptoAdapter crypto;

  @BeforeEach
  void generateKeys() {
    crypto = new SampleNetwork(keys).crypto();
  }

  /**
   * Each of these nodes joined a Fabric channel by command with block 21, backfilled the earlier
   * blocks, and stored no private data. A ZIP file contains the node's own directory.
   */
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
    "b562afb0, 0",
    "3041e3d7, 0"
  })
  void everyBlockIsReadWithoutAWarning(String release, long firstVerified) throws IOException {
    unpack("data-" + release + ".zip", data);
    JoinBlock joined =
        ChannelFile.load(onlyFileIn(DataDirectory.channels(data)), SignatureProvider::hashNamed);

    try (BackfillableLedger ledger = (BackfillableLedger) openLedger(data, joined)) {
      openStore(data).close();

      assertThat(ledger.firstVerified()).isEqualTo(firstVerified);
      assertHasEveryBlock(ledger);
    }
    assertNoWarning();
  }

  /**
   * Each of these nodes followed Fabric peers from the genesis block, and stored the private data
   * of three chaincode approvals. A ZIP file contains {@code peer.fileSystemPath} as {@code data},
   * the genesis block, and the node's certificate. The first release wrote no {@code owner} file.
   */
  @ParameterizedTest
  @CsvSource({"7b65a96d, 21", "1e2f3896, 1", "ab95ce5e, 1", "9c17d7ca, 1"})
  void blocksAndPrivateDataAreReadWithoutAWarning(String release, long firstApproval)
      throws IOException {
    unpack("data-" + release + ".zip", data);
    JoinBlock genesis =
        ChannelFile.load(data.resolve("mychannel.block"), SignatureProvider::hashNamed);
    Path directory =
        DataDirectory.find(data.resolve("data"), 25111, "Org1MSP", data.resolve("msp"));

    try (Ledger ledger = openLedger(directory, genesis);
        TransientStore store = openStore(directory)) {
      assertHasEveryBlock(ledger);
      assertThat(store.resume(genesis.channel(), HEIGHT)).as("the first block to replay").isZero();
      for (long number = firstApproval; number < firstApproval + 3; number++) {
        String txId = store.txIdAt(genesis.channel(), number, 0).orElseThrow();
        List<PrivatePayload> versions =
            store.find(genesis.channel(), txId, "_lifecycle", "_implicit_org_Org1MSP");
        assertThat(versions).hasSize(1);
        byte[] hash = Sha256.digest().digest(versions.getFirst().rwset().toArray());
        assertThat(ledger.read(number).orElseThrow().toArray())
            .as("block %d, which contains the hash of its private data", number)
            .containsSequence(hash);
      }
    }
    assertNoWarning();
  }

  /** Each store has blocks 1, 2, 3 and 10, and its two slots have the positions 10 and 11. */
  @ParameterizedTest
  @CsvSource("first")
  void diskStoreIsReadWithoutAWarning(String version) throws IOException {
    unpack("disk-store-" + version + ".zip", data);

    try (DiskStore store = DiskStore.open(data)) {
      assertThat(store.height()).isEqualTo(11);
      assertThat(store.position()).isEqualTo(11);
      assertThat(store.read(4)).isEmpty();
      for (long number : new long[] {1, 2, 3, 10}) {
        assertThat(store.read(number)).contains(Bytes.utf8("block " + number));
      }
    }
    assertNoWarning();
  }

  private Ledger openLedger(Path directory, JoinBlock joined) {
    return new BlockLogDirectory(DataDirectory.ledgers(directory), crypto, new FabricBlockFormat())
        .open(joined);
  }

  private static TransientStore openStore(Path directory) {
    return MvTransientStore.open(directory.resolve("transientstore.mv"), 64 << 20);
  }

  private void assertHasEveryBlock(Ledger ledger) {
    assertThat(ledger.first()).isZero();
    assertThat(ledger.height()).isEqualTo(HEIGHT);
    for (int number = 1; number < HEIGHT; number++) {
      BlockLink previous = crypto.service().linkOf(ledger.read(number - 1L).orElseThrow());
      BlockLink block = crypto.service().linkOf(ledger.read(number).orElseThrow());
      assertThat(block.isKnown()).isTrue();
      assertThat(block.previousHash()).isEqualTo(previous.hash());
    }
  }

  private void assertNoWarning() {
    assertThat(libraryLog.lines()).isEmpty();
    assertThat(log.lines()).allMatch(line -> line.startsWith("INFO"));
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
