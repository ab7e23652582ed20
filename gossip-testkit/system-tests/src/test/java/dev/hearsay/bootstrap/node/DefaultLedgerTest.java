// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.ChannelFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The blocks that a node stores although no block log is named. */
@Tag("slow")
class DefaultLedgerTest extends NodeFixture {

  private Endpoint admin;
  private Path data;

  @BeforeEach
  void configure() {
    data = temporary.resolve("data");
    admin = chooseAdminAddress();
    folder.with("peer.fileSystemPath", data.toString());
  }

  private CommandInThread node(String... more) {
    CommandInThread node = starting(more);
    node.awaitOutput("serving at");
    return node;
  }

  private CommandInThread starting(String... more) {
    List<String> arguments = new ArrayList<>(List.of("node", "--config", config()));
    arguments.addAll(List.of("--channel", folder.channel("mychannel")));
    arguments.addAll(List.of(more));
    return new CommandInThread(arguments.toArray(String[]::new));
  }

  private void publish(int blocks) {
    CommandResult result = publish(admin, blocks);
    assertThat(result.exitCode()).as(result.text()).isZero();
  }

  private long height() throws InterruptedException {
    try (AdminClient client = new AdminClient(admin)) {
      return client.ledger(CHANNEL).height();
    }
  }

  /** The block logs, without their indexes. */
  private List<Path> stored() throws IOException {
    if (!Files.exists(data)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(data)) {
      return files
          .filter(file -> file.getFileName().toString().matches(".*[.]blocks([.]old-\\d+)?"))
          .toList();
    }
  }

  @Test
  @Tag("smoke")
  void nodeContinuesAtItsHeightAfterARestart() throws Exception {
    try (CommandInThread _ = node()) {
      publish(3);
    }
    try (CommandInThread _ = node()) {
      assertThat(height()).isEqualTo(4);
      publish(1);
      assertThat(height()).isEqualTo(5);
    }
    assertThat(stored()).hasSize(1);
  }

  @Test
  void nothingIsStoredIfItIsOff() throws Exception {
    folder.with("hearsay.ledger", "off");
    try (CommandInThread _ = node()) {
      publish(1);
    }
    assertThat(stored()).isEmpty();
  }

  @Test
  void joinBlockOfAnotherNetworkIsRefusedAndTheLedgerIsKept() throws Exception {
    try (CommandInThread _ = node()) {
      publish(2);
    }
    Path old = stored().getFirst();
    String address = folder.value("peer.listenAddress");
    temporary = Files.createDirectory(temporary.resolve("again"));
    folder = new NodeFolder(temporary);
    admin = chooseAdminAddress();
    folder.with("peer.fileSystemPath", data.toString());
    folder.with("peer.listenAddress", address);

    assertRefused(old);
  }

  private void assertRefused(Path ledger) throws IOException {
    byte[] before = Files.readAllBytes(ledger);

    try (CommandInThread node = starting()) {
      assertThat(node.awaitEnd()).isEqualTo(2);
      assertThat(node.err()).contains("holds blocks from another network", "move the log aside");
    }

    assertThat(stored()).containsExactly(ledger);
    assertThat(ledger).hasBinaryContent(before);
  }

  /** Starts a node beside a file that it cannot use as its ledger, and publishes a block. */
  private void assertPutAside(Path unusable, String reason) throws Exception {
    try (LogCapture log = new LogCapture("hearsay.node");
        CommandInThread _ = node()) {
      assertThat(height()).isEqualTo(1);
      publish(1);

      assertThat(log.contains(reason, 1)).as(log.lines().toString()).isTrue();
    }
    assertThat(unusable.resolveSibling(unusable.getFileName() + ".old-1")).exists();
  }

  /** Where the node keeps the blocks of the channel. */
  private Path ledger() throws Exception {
    try (CommandInThread _ = node()) {
      assertThat(height()).isEqualTo(1);
    }
    return stored().getFirst();
  }

  private static void replace(Path ledger, ChannelFile genesis) throws IOException {
    Files.delete(ledger);
    try (BlockLog blocks = BlockLog.open(ledger, 0)) {
      blocks.appendLater(0, genesis.block());
      blocks.force();
    }
  }

  @Test
  void ledgerOfANewerVersionIsPutAside() throws Exception {
    Path ledger = ledger();
    Files.writeString(ledger, "HRSYLOG2");

    assertPutAside(ledger, "it was written by a newer version of Hearsay");
  }

  @Test
  void ledgerOfAnotherChannelIsPutAside() throws Exception {
    Path ledger = ledger();
    ChannelFile other = genesis("other");
    replace(ledger, other);

    assertPutAside(ledger, "the file holds blocks of channel 'other', not of 'mychannel'");
  }

  @Test
  void joinBlockIsRefusedEvenIfTheLedgerHasOnlyAnotherGenesisBlock() throws Exception {
    Path ledger = ledger();
    NodeFolder old = new NodeFolder(Files.createDirectory(temporary.resolve("old")));
    ChannelFile genesis = old.channels("mychannel").getFirst();
    replace(ledger, genesis);

    assertRefused(ledger);
  }

  @Test
  void ledgerThatCannotBeOpenedIsLeftAlone() throws Exception {
    Path ledger = ledger();
    Files.delete(ledger);
    Files.createDirectory(ledger);

    try (LogCapture log = new LogCapture("hearsay.node");
        CommandInThread _ = node()) {
      publish(1);

      assertThat(height()).isEqualTo(2);
      String line = "are not stored until the node is restarted: hearsay.ledger: cannot open";
      assertThat(log.contains(line, 1)).isTrue();
    }
    assertThat(stored()).containsExactly(ledger);
  }

  @Test
  void ledgerThatAnotherNodeUsesIsLeftToIt() throws Exception {
    Path ledger = ledger();
    try (BlockLog _ = BlockLog.open(ledger, 0);
        LogCapture log = new LogCapture("hearsay.node");
        CommandInThread node = node()) {
      publish(1);

      assertThat(height()).isEqualTo(2);
      assertThat(log.contains("another node is using the same directory", 1)).isTrue();
    }
    assertThat(stored()).containsExactly(ledger);
  }

  /** The process may write no larger files for a while, which is like a full disk. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs prlimit")
  void channelStallsWhileItsBlocksCannotBeStored() throws Exception {
    folder.with("peer.gossip.orgLeader", "true"); // at whose orderer nobody answers
    try (LogCapture log = new LogCapture("hearsay.node");
        LogCapture delivery = new LogCapture("dev.hearsay.peer.delivery");
        CommandInThread node = node()) {
      awaitLog(delivery, "is not sending blocks", 1);
      publish(2);
      Path ledger = stored().getFirst();
      limitFiles(String.valueOf(Files.size(ledger) + 100));
      try {
        assertThat(publish(admin, 1).text()).contains("cannot append to block log " + ledger);
        awaitLog(log, "'mychannel' is stalled until", 1);
      } finally {
        limitFiles("unlimited");
      }
      awaitLog(log, "'mychannel' has resumed", 1);
      awaitLog(delivery, "is not sending blocks", 2);

      publish(2);
      assertThat(height()).isEqualTo(6);
      assertThat(node.err()).isEmpty();
    }
    try (CommandInThread _ = node()) {
      assertThat(height()).isEqualTo(6);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs prlimit")
  void nodeWithAnExplicitBlockLogExitsIfItCannotStoreABlock() throws Exception {
    Path log = temporary.resolve("blocks.log");
    try (CommandInThread node = node("--block-log", log.toString())) {
      publish(30);
      limitFiles(String.valueOf(Files.size(log) + 100));
      try {
        publish(admin, 1);
        assertThat(node.awaitEnd()).isEqualTo(1);
      } finally {
        limitFiles("unlimited");
      }
      assertThat(node.err()).contains("the node has stopped: cannot append to block log " + log);
    }
  }

  /** Sets the limit that can be raised again. */
  private static void limitFiles(String bytes) {
    String process = String.valueOf(ProcessHandle.current().pid());
    ChildProcess.of("prlimit", "--pid", process, "--fsize=" + bytes + ":").run().expectSuccess();
  }

  @Test
  void nodeWithoutADirectoryCountsItsBlocks() throws Exception {
    Files.writeString(data, "a file");

    try (LogCapture log = new LogCapture("hearsay.node");
        CommandInThread _ = node()) {
      publish(1);
      assertThat(height()).isEqualTo(2);
      assertThat(log.contains("so blocks are not stored", 1)).isTrue();
    }
  }
}
