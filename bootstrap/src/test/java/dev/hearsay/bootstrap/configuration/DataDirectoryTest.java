// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.ledger.BlockLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  private static final String ORG = "Org1MSP";

  @TempDir private static Path keys;
  private static Path one = Path.of("");
  private static Path other = Path.of("");

  @TempDir private Path shared;

  @BeforeAll
  static void generateKeys() {
    NodeFolder network = new NodeFolder(keys);
    one = network.peer(0).mspFolder();
    other = network.peer(1).mspFolder();
  }

  /** The folder that a node uses at a port. */
  private Path start(Path msp, int port) {
    Path found = DataDirectory.find(shared, port, ORG, msp);
    DataDirectory.claim(found, ORG, msp);
    return found;
  }

  @Test
  void nodeFindsItsDataAtAnotherPort() {
    Path before = start(one, 7051);

    assertThat(before).isEqualTo(shared.resolve("hearsay-7051")).isDirectory();
    assertThat(start(one, 8051)).isEqualTo(before);
    assertThat(start(one, 7051)).isEqualTo(before);
  }

  @Test
  void nodesThatExchangeTheirPortsKeepTheirData() {
    Path data = start(one, 7051);
    Path others = start(other, 8051);

    assertThat(others).isNotEqualTo(data);
    assertThat(start(one, 8051)).isEqualTo(data);
    assertThat(start(other, 7051)).isEqualTo(others);
  }

  @Test
  void nodeAtThePortOfAnotherOneBeginsInANewFolder() {
    Path data = start(one, 7051);
    Path others = start(other, 7051);

    assertThat(others).isEqualTo(shared.resolve("hearsay-7051-2"));
    assertThat(start(other, 7051)).isEqualTo(others);
    assertThat(start(one, 7051)).isEqualTo(data);
  }

  /** It did not say whose they are. */
  @Test
  void dataOfAnEarlierVersionBelongToTheNodeAtTheSamePort() throws IOException {
    Path data = Files.createDirectory(shared.resolve("hearsay-7051"));

    try (LogCapture log = new LogCapture("hearsay.node")) {
      assertThat(start(other, 8051)).isNotEqualTo(data);
      assertThat(log.contains("its data is in one of [" + data + "]", 1)).isTrue();
      assertThat(start(one, 7051)).isEqualTo(data);
    }
    assertThat(start(one, 9051)).isEqualTo(data);
  }

  /** Has a node of another name store a block in its folder. */
  private Path stored(int port, String owner) throws IOException {
    Path folder = shared.resolve("hearsay-" + port);
    Files.createDirectories(DataDirectory.ledgers(folder));
    Files.writeString(folder.resolve("owner"), owner);
    openLog(folder).close();
    return folder;
  }

  private static BlockLog openLog(Path folder) {
    return BlockLog.open(DataDirectory.ledgers(folder).resolve("mychannel.blocks"), 0);
  }

  @Test
  void renamedNodeGoesOnWithItsDataAtTheSamePort() throws IOException {
    Path data = stored(7051, "Org1MSP peer0.old-domain.example");
    stored(8051, "Org1MSP peer1.old-domain.example");

    try (LogCapture log = new LogCapture("hearsay.node")) {
      assertThat(start(one, 7051)).isEqualTo(data);
      assertThat(log.contains("which Org1MSP peer0.old-domain.example stored", 1)).isTrue();
    }
    assertThat(start(one, 9051)).isEqualTo(data);
  }

  @Test
  void lettersOfANameMayChangeTheirCase() throws IOException {
    Path data = stored(7051, "ORG1msp PEER0.org1");

    assertThat(start(one, 8051)).isEqualTo(data);
  }

  /** Containers have the same port, and may share a volume. */
  @Test
  void dataOfANodeThatRunsAreLeftToIt() throws IOException {
    Path data = stored(7051, "Org1MSP peer0.old-domain.example");

    try (BlockLog _ = openLog(data)) {
      assertThat(start(one, 7051)).isEqualTo(shared.resolve("hearsay-7051-2"));
    }
  }

  @Test
  void dataOfAnotherOrganizationAreLeftToItAndNamed() throws IOException {
    Path data = stored(7051, "Org2MSP peer0.org1");

    try (LogCapture log = new LogCapture("hearsay.node")) {
      assertThat(start(one, 7051)).isEqualTo(shared.resolve("hearsay-7051-2"));
      assertThat(log.contains("its data is in one of [" + data + "]: stop the node", 1)).isTrue();
    }
  }

  @Test
  void nodeWithAnotherNameAndPortTakesNothingIfSeveralHaveLeftData() throws IOException {
    stored(7051, "Org1MSP peer0.old-domain.example");
    Files.move(stored(8051, "Org1MSP peer1.old-domain.example"), shared.resolve("hearsay-7051-2"));

    assertThat(start(one, 7051)).isEqualTo(shared.resolve("hearsay-7051-3"));
  }

  /** As the log says when a node begins in a new folder. */
  @Test
  void operatorCanGiveTheDataOfAnyNodeToAnother() throws IOException {
    Path data = stored(7051, "Org2MSP peer0.org2");
    Path begun = start(one, 8051);
    Files.delete(begun.resolve("owner"));
    Files.delete(begun);
    Files.move(data, begun);
    Files.delete(begun.resolve("owner"));

    assertThat(start(one, 8051)).isEqualTo(begun);
  }

  @Test
  void damagedFileOfTheOwnerCountsAsNone() throws IOException {
    for (byte[] damaged : List.of(new byte[20], new byte[0], new byte[] {'O', ' ', (byte) 0xff})) {
      Path data = stored(7051, "");
      Files.write(data.resolve("owner"), damaged);

      assertThat(start(one, 7051)).isEqualTo(data);
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs mkfifo")
  void pipeInPlaceOfTheOwnerFileCountsAsNone() throws IOException {
    Path owner = stored(7051, "").resolve("owner");
    Files.delete(owner);
    ChildProcess.of("mkfifo", owner.toString()).run().expectSuccess();

    assertThat(start(one, 7051)).isEqualTo(owner.getParent());
  }
}
