// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.ledger.BlockLog;
import dev.hearsay.recording.Replay;
import dev.hearsay.recording.ReplayReport.Ending;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What opening a block log and replaying a recording allocate for the most expensive files. */
class StoredFilesAllocationTest {
  private static final AllocationLimit LOG_LIMIT = new AllocationLimit(100, 256 << 10);
  private static final AllocationLimit RECORDING_LIMIT = new AllocationLimit(50, 4 << 20);
  private static final int LOG_BYTES = 256 << 10;
  private static final List<byte[]> ENTRIES = Recordings.sampleEntries();

  @TempDir(factory = InMemoryTempDir.class)
  private Path folder;

  private static ByteBuffer newLog() {
    return ByteBuffer.allocate(LOG_BYTES + 8).put("HRSYLOG1".getBytes(StandardCharsets.US_ASCII));
  }

  private void checkLog(String shape, ByteBuffer content, long blocks) {
    Path file = folder.resolve("blocks");
    byte[] bytes = new byte[content.capacity()];
    content.get(0, bytes);
    LOG_LIMIT.check(
        "block log: " + shape,
        bytes.length,
        () -> {
          BlockLog.delete(file);
          Files.write(file, bytes);
          try (BlockLog log = BlockLog.openLedger(file, 0, (before, block) -> false)) {
            assertThat(log.size()).isEqualTo(blocks);
          }
        });
  }

  @Test
  void logOfEmptyBlocks() {
    ByteBuffer log = newLog();
    for (long number = 0; log.hasRemaining(); number++) {
      int start = log.position();
      log.putLong(number).position(LedgerFilesFuzzTest.seal(log, start, 12));
    }

    checkLog("empty blocks", log, LOG_BYTES / 16);
  }

  /** After a wrong length, every position that could start a block is checked. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 256})
  @Tag("slow")
  void logFullOfApparentBlockStarts(int length) {
    ByteBuffer log = newLog().putLong(0).putInt(Integer.MAX_VALUE);
    while (log.remaining() >= 12) {
      log.putLong(1).putInt(length);
    }

    checkLog("apparent blocks of " + length + " bytes", log, 0);
  }

  private void checkRecording(String shape, byte[] entry, Class<? extends Ending> ending)
      throws IOException {
    byte[] content = Recordings.file(List.of(ENTRIES.getFirst(), entry));
    Path file = Files.write(folder.resolve("recording"), content);
    RECORDING_LIMIT.check(
        "recording: " + shape,
        content.length,
        () ->
            assertThat(Replay.of(file, new ProtobufCodec(), Replay.ALL).ending())
                .isInstanceOf(ending));
  }

  /** The start of a node at time zero, with a list that announces 2^19 answers. */
  private static byte[] startWithManyAnswers(int bytesOfAnswers) {
    byte[] start = {ENTRIES.get(1)[0], 0, 0, 0, (byte) 0x80, (byte) 0x80, 0x40};
    return Arrays.copyOf(start, start.length + bytesOfAnswers);
  }

  @Test
  void recordingWithAListOfOneByteElements() throws IOException {
    checkRecording("long list", startWithManyAnswers((1 << 19) + 2), Ending.Different.class);
  }

  @Test
  void recordingWithAListWhoseElementsAreMissing() throws IOException {
    checkRecording("announced list", startWithManyAnswers(0), Ending.Damaged.class);
  }
}
