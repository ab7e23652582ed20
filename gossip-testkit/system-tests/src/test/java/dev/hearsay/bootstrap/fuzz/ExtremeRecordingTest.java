// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.recording.NoRecordingException;
import dev.hearsay.recording.Replay;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random mutations rarely produce the largest numbers, so this test inserts them. */
@Tag("slow")
class ExtremeRecordingTest {
  private static final byte[] LARGEST_LONG = {-2, -1, -1, -1, -1, -1, -1, -1, -1, 1};
  private static final int SCHEMA_BYTES = 4;

  /** This part of the first entry includes the intervals of discovery. */
  private static final int CHANGED_BYTES = 100;

  @Test
  void settingsThatOverflowInTheNodeAreReportedAsDamage(@TempDir Path folder) throws IOException {
    byte[] made = Recordings.sampleEntries().getFirst();
    List<String> rejections = new ArrayList<>();

    for (int at = SCHEMA_BYTES; at < CHANGED_BYTES; at++) {
      ByteBuffer changed = ByteBuffer.allocate(made.length - 1 + LARGEST_LONG.length);
      changed.put(made, 0, at).put(LARGEST_LONG).put(made, at + 1, made.length - at - 1);
      Path file =
          Files.write(folder.resolve("recording"), Recordings.file(List.of(changed.array())));
      try {
        var _ = Replay.of(file, new ProtobufCodec(), Replay.ALL);
      } catch (NoRecordingException rejected) {
        rejections.add(String.valueOf(rejected.getMessage()));
      }
    }

    assertThat(rejections).anyMatch(message -> message.contains("a node that cannot exist"));
  }
}
