// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.peer.participation.ParticipationStore.LastCommand;
import dev.hearsay.wire.HashFunctions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParticipationFilesTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  @TempDir private Path temporary;
  private SampleNetwork network;
  private Path directory;
  private ChannelFile genesis;

  @BeforeEach
  void createABlock() {
    network = new SampleNetwork(temporary);
    genesis = network.channels(CHANNEL.toString()).getFirst();
    directory = temporary.resolve("data/channels");
  }

  /** Returns a new instance, as after a restart. */
  private ParticipationFiles store() {
    return new ParticipationFiles(directory, file -> ChannelFile.read(file, HashFunctions.NONE));
  }

  @Test
  void lastCommandWins() {
    assertThat(store().lastCommand(CHANNEL)).isEqualTo(LastCommand.NONE);
    assertThat(directory).doesNotExist();

    store().recordJoin(genesis);
    store().recordLeave(CHANNEL);
    assertThat(store().lastCommand(CHANNEL)).isEqualTo(LastCommand.LEAVE);
    assertThat(store().scan().blocks()).isEmpty();

    store().recordJoin(genesis);
    assertThat(store().lastCommand(CHANNEL)).isEqualTo(LastCommand.JOIN);
    assertThat(store().scan().blocks()).map(JoinBlock::block).containsExactly(genesis.block());
  }

  @Test
  void crashWhileAFileIsWrittenChangesNothing() throws IOException {
    store().recordJoin(genesis);
    Files.writeString(directory.resolve("command.part"), "half a block");

    assertThat(store().scan().blocks()).hasSize(1);
    assertThat(store().scan().problems()).isEmpty();
    store().recordLeave(CHANNEL);
    assertThat(store().lastCommand(CHANNEL)).isEqualTo(LastCommand.LEAVE);
  }

  @Test
  void crashBeforeTheOtherFileIsDeletedCountsAsLeft() throws IOException {
    store().recordJoin(genesis);
    Files.createFile(directory.resolve("mychannel.left"));

    assertThat(store().lastCommand(CHANNEL)).isEqualTo(LastCommand.LEAVE);
    assertThat(store().scan().blocks()).isEmpty();
  }

  @Test
  void longestChannelNameFits() {
    String name = "c".repeat(ChannelId.MAX_LENGTH);
    ChannelFile block =
        ChannelFile.create(
            temporary.resolve("long"), network.newChannel(name, network.firstOrgInChannel()));

    store().recordJoin(block);

    assertThat(store().scan().blocks()).map(JoinBlock::channel).containsExactly(ChannelId.of(name));
  }

  @Test
  void channelNameCannotEscapeTheDirectory() {
    assertThatThrownBy(() -> store().recordLeave(ChannelId.of("../owner")))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("not a valid channel name");
  }

  @Test
  void failureAfterTheRenameSaysThatTheCommandMayTakeEffect() throws IOException {
    Files.createDirectories(directory.resolve("mychannel.block/cannot-be-deleted"));

    assertThatThrownBy(() -> store().recordLeave(CHANNEL))
        .hasMessageContaining("may still take effect");
    assertThat(store().lastCommand(CHANNEL)).isEqualTo(LastCommand.LEAVE);
  }
}
