// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.time.Now;
import dev.hearsay.recording.RecordCodec.Adapter;
import dev.hearsay.recording.ReplayReport.Ending;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries are read as they were written, and only by a program with the same schema. */
class RecordingFileTest {

  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Entry.Made MADE =
      new Entry.Made(
          NodeSettings.defaults(),
          "fabric-push",
          new SelfDescription(
              Endpoint.NONE,
              Endpoint.of("peer", 7051),
              Bytes.EMPTY,
              new ValidatedIdentity(PkiId.NONE, PeerIdentity.NONE, ORG, Instant.MAX)),
          ORG,
          new Now(0, Instant.EPOCH),
          new StepResult(List.of(), 0, ""));
  private static final Entry.Checkpoint CHECKPOINT = new Entry.Checkpoint(7, Bytes.hex("01"));

  private final MessageCodec messages = new ProtobufCodec();
  private final RecordCodec<Entry> codec = RecordingFile.codec(messages);

  @TempDir private Path folder;

  private Path write(byte[]... parts) throws IOException {
    Path file = folder.resolve("node.rec");
    try (OutputStream out = RecordingFile.create(file)) {
      for (byte[] part : parts) {
        out.write(part);
      }
    }
    return file;
  }

  @Test
  void entriesAreReadAsTheyWereWritten() throws IOException {
    Path file =
        write(
            RecordingFile.header(),
            RecordingFile.frame(codec, MADE),
            RecordingFile.frame(codec, CHECKPOINT));

    try (RecordingFile recording = RecordingFile.open(file, messages)) {
      assertThat(recording.next()).contains(MADE);
      assertThat(recording.next()).contains(CHECKPOINT);
      assertThat(recording.next()).isEmpty();
      assertThat(recording.ending()).isEqualTo(new Ending.Torn(0));
    }
  }

  @Test
  void recordingsOfTheFormerVersionAreRefused() throws IOException {
    byte[] header = RecordingFile.header();
    header[header.length - 1]--;
    Path file = write(header, RecordingFile.frame(codec, MADE));

    assertThatThrownBy(() -> RecordingFile.open(file, messages))
        .isInstanceOf(NoRecordingException.class)
        .hasMessage(file + " is a recording of version 3; only version 4 can be replayed");
  }

  @Test
  void recordingsOfAProgramWithOtherTypesAreRefused() throws IOException {
    List<Adapter<?, ?>> others = new ArrayList<>(TypeAdapters.of(messages));
    others.add(new Adapter<>(Duration.class, Long.class, Duration::toNanos, Duration::ofNanos));
    RecordCodec<Entry> otherProgram = new RecordCodec<>(Entry.class, others);
    Path file = write(RecordingFile.header(), RecordingFile.frame(otherProgram, MADE));

    try (RecordingFile recording = RecordingFile.open(file, messages)) {
      assertThatThrownBy(recording::next)
          .isInstanceOf(NoRecordingException.class)
          .hasMessageStartingWith(file + " was recorded by another version of Hearsay");
    }
  }

  @Test
  void anEntryThatDoesNotFitIntoTheHeapIsReportedAsDamage() throws IOException {
    long length = Runtime.getRuntime().maxMemory() / 4;
    assumeTrue(length < Integer.MAX_VALUE, "any entry fits into this heap");
    Path file = write(RecordingFile.header());
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.seek(sparse.length());
      sparse.writeInt((int) length);
      sparse.writeInt((int) ~length);
      sparse.setLength(length + 100);
    }

    try (RecordingFile recording = RecordingFile.open(file, messages)) {
      assertThat(recording.next()).isEmpty();
      assertThat(recording.ending())
          .isEqualTo(
              new Ending.Damaged(8, "an entry has " + length + " bytes, too many for this heap"));
    }
  }
}
