// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.recording.NoRecordingException;
import dev.hearsay.recording.Replay;
import dev.hearsay.recording.ReplayReport;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fuzzes the replay of recordings. An input is a series of entries, each after its length in two
 * bytes; the target adds the file header and the checksums.
 */
class RecordingFuzzTest {
  private static final AllocationLimit LIMIT = new AllocationLimit(256, 16 << 20);
  private static final ProtobufCodec CODEC = new ProtobufCodec();

  /** The entries in which the node is created and started. */
  private static final int PROLOGUE = 2;

  @TempDir(factory = InMemoryTempDir.class)
  private static Path folder;

  /** A whole recording, and a short one for each kind of input. */
  static List<byte[]> seeds() throws IOException {
    List<byte[]> entries = Recordings.sampleEntries();
    assertThat(replay(Recordings.file(entries)).ending())
        .isInstanceOf(ReplayReport.Ending.Complete.class);
    List<byte[]> seeds = new ArrayList<>(List.of(input(entries)));
    Set<Short> kinds = new HashSet<>();
    for (byte[] entry : entries.subList(PROLOGUE, entries.size())) {
      if (kinds.add(ByteBuffer.wrap(entry).getShort())) {
        seeds.add(input(List.of(entries.get(0), entries.get(1), entry)));
      }
    }
    return seeds;
  }

  private static byte[] input(List<byte[]> entries) {
    int length = entries.stream().mapToInt(entry -> Short.BYTES + entry.length).sum();
    ByteBuffer input = ByteBuffer.allocate(length);
    entries.forEach(entry -> input.putChar((char) entry.length).put(entry));
    return input.array();
  }

  @MethodSource("seeds")
  @FuzzTest
  void recordingIsRejectedOrReported(byte[] input) {
    List<byte[]> entries = new ArrayList<>();
    for (ByteBuffer rest = ByteBuffer.wrap(input); rest.remaining() >= Short.BYTES; ) {
      byte[] entry = new byte[Math.min(rest.getChar(), rest.remaining())];
      rest.get(entry);
      entries.add(entry);
    }
    byte[] file = Recordings.file(entries);
    LIMIT.check(
        "recording",
        file.length,
        () -> {
          try {
            assertThat(replay(file).inputs()).isLessThan(entries.size());
          } catch (NoRecordingException rejected) {
            assertThat(rejected).hasMessageStartingWith(folder.toString());
          }
        });
  }

  private static ReplayReport replay(byte[] recording) throws IOException {
    return Replay.of(Files.write(folder.resolve("recording"), recording), CODEC, Replay.ALL);
  }
}
