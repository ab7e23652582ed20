// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.peer.participation.JoinBlockSource.Contents;
import dev.hearsay.wire.HashFunctions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class JoinBlockDirectoryTest {

  @TempDir private Path temporary;
  private Path directory;
  private JoinBlockDirectory source;
  private byte[] first;
  private byte[] second;

  @BeforeEach
  void createBlocks() throws IOException {
    List<ChannelFile> channels = new SampleNetwork(temporary).channels("first", "second");
    first = channels.get(0).block().toArray();
    second = channels.get(1).block().toArray();
    directory = Files.createDirectory(temporary.resolve("channels"));
    source = new JoinBlockDirectory(directory, file -> ChannelFile.read(file, HashFunctions.NONE));
  }

  private List<String> channels() {
    return source.scan().blocks().stream()
        .map(JoinBlock::channel)
        .map(ChannelId::toString)
        .toList();
  }

  @Test
  void directoryMayAppearLater() throws IOException {
    Files.delete(directory);
    assertThat(source.scan()).isEqualTo(new Contents(List.of(), List.of()));

    Files.write(Files.createDirectory(directory).resolve("any name"), first);

    assertThat(channels()).containsExactly("first");
  }

  @Test
  void fileInPlaceOfTheDirectoryIsAProblem() throws IOException {
    Files.delete(directory);
    Files.write(directory, first);

    assertThat(source.scan().problems()).singleElement().asString().contains("cannot be listed");
  }

  @Test
  void hiddenFilesAndSubdirectoriesAreIgnored() throws IOException {
    Files.write(directory.resolve(".first.block.swp"), first);
    Files.write(Files.createDirectory(directory.resolve("old")).resolve("second.block"), second);

    assertThat(source.scan()).isEqualTo(new Contents(List.of(), List.of()));
  }

  @Test
  void fileIsNoProblemWhileItIsBeingWritten() throws IOException {
    assertThat(channels()).isEmpty();
    for (int length : new int[] {0, 100, first.length / 2, first.length - 1}) {
      Files.write(directory.resolve("first.block"), Arrays.copyOf(first, length));
      assertThat(source.scan()).isEqualTo(new Contents(List.of(), List.of()));
    }

    Files.write(directory.resolve("first.block"), first);

    assertThat(channels()).containsExactly("first");
  }

  @Test
  void fileIsReadAgainOnlyAfterItWasTouched() throws IOException {
    Path file = Files.write(directory.resolve("first.block"), first);
    JoinBlock read = source.scan().blocks().getFirst();
    assertThat(source.scan().blocks().getFirst()).isSameAs(read);

    Files.setLastModifiedTime(file, FileTime.fromMillis(0));

    assertThat(source.scan().blocks().getFirst()).isNotSameAs(read);
  }

  @Test
  void noTruncationOfAGenesisBlockIsAccepted() throws IOException {
    // The block ends with its metadata, which the data hash does not cover.
    for (int missing = 1; missing < 64; missing++) {
      Files.write(directory.resolve("first.block"), Arrays.copyOf(first, first.length - missing));
      assertThat(channels()).as("%s bytes missing", missing).isEmpty();
    }
  }

  @Test
  void fileThatStaysUnusableIsAProblemUntilItIsFixed() throws IOException {
    assertThat(channels()).isEmpty();
    Files.writeString(directory.resolve("a"), "some notes");
    Files.write(directory.resolve("b"), second);

    assertThat(channels()).containsExactly("second");
    assertThat(source.scan().problems())
        .singleElement()
        .asString()
        .startsWith(directory.resolve("a") + ": contains text");

    Files.write(directory.resolve("a"), first);

    assertThat(source.scan().problems()).isEmpty();
    assertThat(channels()).containsExactly("first", "second");
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void configMapUpdateChangesOnlyWhatIsNew() throws IOException {
    byte[] notes = {'h', 'i'};
    updateConfigMap("..v1", Map.of("a", first, "notes", notes));
    Contents before = source.scan();

    updateConfigMap("..v2", Map.of("a", first, "b", second, "notes", notes));
    Contents after = source.scan();

    assertThat(after.blocks()).hasSize(2).containsAll(before.blocks());
    assertThat(after.problems()).hasSize(1).isEqualTo(before.problems());
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void configMapKeyCanChangeItsContent() throws IOException {
    updateConfigMap("..v1", Map.of("key", first));
    assertThat(channels()).containsExactly("first");

    updateConfigMap("..v2", Map.of("key", second));

    assertThat(channels()).containsExactly("second");
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void brokenLinkIsAProblem() throws IOException {
    Files.createSymbolicLink(directory.resolve("link"), Path.of("nowhere"));

    assertThat(source.scan().problems()).singleElement().asString().contains("broken link");
  }

  @Test
  void blockIsReadFromItsFileWhenItIsNeeded() throws IOException {
    Path file = Files.write(directory.resolve("a"), first);
    JoinBlock found = source.scan().blocks().getFirst();
    assertThat(found.block().toArray()).isEqualTo(first);
    assertThat(found.version()).isEqualTo(ChannelFile.read(file, HashFunctions.NONE).version());

    Files.write(file, second);

    assertThat(found.channel()).isEqualTo(ChannelId.of("first"));
    assertThatThrownBy(found::config).hasMessageContaining("the file changed");
  }

  /** Writes a new version of the files and switches to it, as the kubelet does. */
  private void updateConfigMap(String version, Map<String, byte[]> files) throws IOException {
    Path data = Files.createDirectory(directory.resolve(version));
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Files.write(data.resolve(file.getKey()), file.getValue());
    }
    Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of(version));
    Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    for (String name : files.keySet()) {
      if (!Files.isSymbolicLink(directory.resolve(name))) {
        Files.createSymbolicLink(directory.resolve(name), Path.of("..data", name));
      }
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void directoryOnAVolumeThatIsNotMountedIsAProblem() throws IOException {
    Path link = Files.createSymbolicLink(temporary.resolve("data"), temporary.resolve("volume"));

    assertThat(
            new JoinBlockDirectory(
                    link.resolve("channels"), file -> ChannelFile.read(file, HashFunctions.NONE))
                .scan()
                .problems())
        .singleElement()
        .asString()
        .contains("mount");
  }
}
