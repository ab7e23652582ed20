// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.recording.Entry.EndReason;
import dev.hearsay.recording.Recorder;
import dev.hearsay.recording.Replay;
import dev.hearsay.recording.ReplayReport;
import dev.hearsay.recording.ReplayReport.Ending;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A node with its own thread is recorded, and does the same when it is replayed. */
@Timeout(300)
@Tag("slow")
class RecordedNodeTest {

  private static final long BUFFER_BYTES = 64L << 20;

  @TempDir private Path folder;

  /** What has reached a faulty disk. */
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  @Test
  @Tag("smoke")
  void recordedNodeDoesTheSameWhenReplayed() {
    Path publisher = folder.resolve("publisher.rec");
    Path reader = folder.resolve("reader.rec");
    try (Recorder one = Recorder.to(publisher);
        Recorder two = Recorder.to(reader)) {
      RecordedNodes.run(one, two);
    }

    for (Path file : new Path[] {publisher, reader}) {
      ReplayReport report = RecordedNodes.replay(file);

      assertThat(report.ending()).isEqualTo(new Ending.Complete(EndReason.STOPPED, ""));
      assertThat(report.isSame()).isTrue();
      assertThat(report.inputs()).isGreaterThan(50);
      assertThat(report.kinds())
          .containsKeys("Received", "MessageVerified", "Signed", "JoinChannel");
      assertThat(report.kinds().values().stream().mapToLong(count -> count).sum())
          .isEqualTo(report.inputs());
      assertThat(report.view().channels()).hasSize(1);
      assertThat(report.view().alive().size() + report.view().dead().size()).isEqualTo(1);
      assertThat(report.checkpoints()).isEqualTo(2);
    }
  }

  @Test
  void replayUsesTheRecordedFeatures() {
    Path file = folder.resolve("plain.rec");
    FeatureSettings plain =
        FeatureSettings.defaults().with(settings -> settings.compresses = false);
    try (Recorder recorder = Recorder.to(file);
        RunningNodes nodes = new RunningNodes()) {
      RunningNode source =
          nodes.start(
              "source",
              ServiceSettings.defaults(),
              (settings, self, ports, environment, now) ->
                  recorder.make(settings.with(plain), self, ports, environment, now));
      RunningNode reader = nodes.start("reader");
      nodes.joinChannel();
      done(source.gossip(nodes.block(1, 1 << 20)));
      awaitUntil(() -> nodes.eventsOf(reader).count(GossipEvent.BlockDelivered.class) == 1);
    }

    ReplayReport report = RecordedNodes.replay(file);

    assertThat(report.ending()).isEqualTo(new Ending.Complete(EndReason.STOPPED, ""));
    assertThat(report.kinds()).doesNotContainKey("CompressionDone");
  }

  @Test
  void replayNeedsNoLedger() {
    Path file = folder.resolve("owner.rec");
    try (Recorder recorder = Recorder.to(file);
        RunningNodes nodes = new RunningNodes()) {
      RunningNode owner = nodes.start("owner", ServiceSettings.defaults(), recorder);
      RunningNode late = nodes.start("late");
      nodes.joinChannel();
      owner.serveBlocks(RunningNodes.CHANNEL, number -> Optional.of(nodes.serializedBlock(number)));
      done(owner.updateLedgerHeight(30, RunningNodes.CHANNEL));
      FollowedChannel ledger = FollowedChannel.follow(late);
      awaitUntil(() -> ledger.height() == 30);
    }

    ReplayReport report = RecordedNodes.replay(file);
    assertThat(report.ending()).isEqualTo(new Ending.Complete(EndReason.STOPPED, ""));
    assertThat(report.isSame()).isTrue();
    assertThat(report.kinds()).containsKey("BlocksRead");
  }

  @Test
  void replayRetriesTheRecordedAddressesOfASeedName() {
    AtomicInteger pinnedDials = new AtomicInteger();
    class TwoAddresses extends ForwardingComm {
      TwoAddresses(Comm comm) {
        super(comm);
      }

      @Override
      public Optional<Resolver> resolver() {
        return Optional.of(name -> List.of("a", "b"));
      }

      @Override
      public void dial(LinkId link, Endpoint endpoint) {
        pinnedDials.addAndGet(endpoint.pinnedAddress().isEmpty() ? 0 : 1);
        super.dial(link, endpoint);
      }
    }
    Path file = folder.resolve("caller.rec");
    try (Recorder recorder = Recorder.to(file);
        RunningNodes nodes = new RunningNodes()) {
      NodeMaker maker = with(TwoAddresses::new, codec -> codec, recorder);
      RunningNode node = nodes.start("caller", ServiceSettings.defaults(), maker);
      done(node.connect(new Seed.Bootstrap(RunningNodes.internal("group"))));
      awaitUntil(() -> pinnedDials.get() > 2);
    }

    assertThat(RecordedNodes.replay(file).ending())
        .isEqualTo(new Ending.Complete(EndReason.STOPPED, ""));
  }

  @Test
  void everyReplayEndsInTheSameState() {
    Path file = folder.resolve("reader.rec");
    try (Recorder recorder = Recorder.to(file)) {
      RecordedNodes.run(recorder);
    }

    assertThat(RecordedNodes.replay(file).stateHash())
        .isEqualTo(RecordedNodes.replay(file).stateHash());
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void onlyTheOwnerMayReadARecording() throws IOException {
    Path file = folder.resolve("private.rec");
    try (Recorder recorder = Recorder.to(file)) {
      assertThat(recorder).isNotNull();
    }

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void existingRecordingIsNotOverwritten() throws IOException {
    Path file = Files.writeString(folder.resolve("old.rec"), "former recording");

    assertThatThrownBy(() -> Recorder.to(file))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("old.rec already exists");
    assertThat(file).hasContent("former recording");
  }

  @Test
  void fullDiskEndsTheRecordingAndNotTheNode() throws IOException {
    try (Recorder recorder = Recorder.to("full", new FullDisk(20_000), BUFFER_BYTES)) {
      RecordedNodes.run(recorder);
    }

    assertThat(replayWritten()).isInstanceOf(Ending.Torn.class);
  }

  @Test
  void slowDiskEndsTheRecordingWithItsReason() throws IOException {
    BlockedDisk disk = new BlockedDisk();
    try (Recorder recorder = Recorder.to("slow", disk, 20_000)) {
      RecordedNodes.run(recorder);
      disk.go();
    }

    assertThat(replayWritten())
        .isEqualTo(new Ending.Complete(EndReason.TOO_SLOW, "the disk is slower than the node"));
  }

  /** Replays what has reached a faulty disk, which must be a faithful part of the run. */
  private Ending replayWritten() throws IOException {
    Path file = Files.write(folder.resolve("partial.rec"), written.toByteArray());
    ReplayReport report = RecordedNodes.replay(file);
    assertThat(report.isSame()).isTrue();
    assertThat(report.inputs()).isPositive();
    return report.ending();
  }

  @Test
  void bugIsRecordedAndReproduced() {
    MessageCodec buggy = new FailingCodec(Content.GossipHello.class);
    Path file = folder.resolve("bug.rec");
    try (Recorder recorder = Recorder.to(file);
        RunningNodes nodes = new RunningNodes()) {
      RunningNode node = nodes.start("buggy", ServiceSettings.defaults(), with(buggy, recorder));
      done(nodes.start("other").connect(new Seed.Bootstrap(RunningNodes.internal("buggy"))));
      assertThat(node.termination()).failsWithin(RunningNodes.TIMEOUT);
    }

    assertThat(Replay.of(file, buggy, Replay.ALL).ending())
        .isEqualTo(
            new Ending.Complete(
                EndReason.BUG, "java.lang.UnsupportedOperationException: a planted bug"));
    assertThat(RecordedNodes.replay(file).ending())
        .isInstanceOfSatisfying(
            Ending.Different.class,
            different ->
                assertThat(different.detail())
                    .isEqualTo(
                        "it threw nothing, but the recorded node threw"
                            + " java.lang.UnsupportedOperationException"));
  }

  @Test
  void inputThatCannotBeWrittenEndsTheRecordingAndNotTheNode() {
    MessageCodec buggy = new FailingCodec(Content.Empty.class);
    Path file = folder.resolve("unwritable.rec");
    try (Recorder recorder = Recorder.to(file);
        RunningNodes nodes = new RunningNodes()) {
      RunningNode node = nodes.start("alone", ServiceSettings.defaults(), with(buggy, recorder));

      SendCriteria noPeers = SendCriteria.of(Duration.ofSeconds(1), 0, 1);
      done(node.sendByCriteria(GossipMessage.of(new Content.Empty()), noPeers));
      done(node.updateMetadata(Bytes.utf8("running")));
    }

    ReplayReport report = RecordedNodes.replay(file);
    assertThat(report.ending())
        .isEqualTo(
            new Ending.Complete(
                EndReason.UNWRITABLE, "java.lang.UnsupportedOperationException: a planted bug"));
    assertThat(report.isSame()).isTrue();
    assertThat(report.kinds()).doesNotContainKeys("SendByCriteria", "UpdateMetadata");
  }

  private static NodeMaker with(MessageCodec codec, NodeMaker maker) {
    return with(comm -> comm, usual -> codec, maker);
  }

  private static NodeMaker with(
      UnaryOperator<Comm> comm, UnaryOperator<MessageCodec> codec, NodeMaker maker) {
    return (settings, self, ports, environment, created) ->
        maker.make(
            settings,
            self,
            new NodePorts(
                comm.apply(ports.comm()),
                codec.apply(ports.codec()),
                ports.crypto(),
                ports.advisor(),
                ports.channels(),
                ports.tls(),
                ports.metrics()),
            environment,
            created);
  }

  @Test
  void recorderRecordsOneNodeOnly() {
    try (Recorder recorder = Recorder.to("one", new ByteArrayOutputStream(), BUFFER_BYTES)) {
      assertThatThrownBy(() -> RecordedNodes.run(recorder, recorder))
          .isInstanceOf(IllegalStateException.class)
          .hasMessage("one is already recording another node");
    }
  }

  /** Fails after a number of bytes. */
  private final class FullDisk extends OutputStream {
    private final int capacity;

    FullDisk(int capacity) {
      this.capacity = capacity;
    }

    @Override
    public void write(int octet) throws IOException {
      if (written.size() == capacity) {
        throw new IOException("no space left on device");
      }
      written.write(octet);
    }
  }

  /** Blocks writes until {@link #go()}. */
  private final class BlockedDisk extends OutputStream {
    private final CountDownLatch released = new CountDownLatch(1);

    void go() {
      released.countDown();
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      try {
        released.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      written.write(bytes, offset, length);
    }
  }
}
