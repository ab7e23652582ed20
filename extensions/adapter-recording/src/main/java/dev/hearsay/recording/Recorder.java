// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.time.Now;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a node that records all its inputs from the time the node is created until it stops. An
 * attempt to create a second node throws {@link IllegalStateException}.
 *
 * <p>The node never waits for the disk. If the disk fails, or is so slow that the write queue fills
 * up, an error is logged and the node continues without recording. Close the recorder after closing
 * the node.
 */
@InternalApi
public final class Recorder implements NodeMaker, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
  private static final long MAX_QUEUED_BYTES = 64L << 20;
  private static final long CLOSE_MILLIS = 5_000;

  private final String name;
  private final RecordWriter writer;

  private final AtomicBoolean made = new AtomicBoolean();

  /**
   * Creates a recorder that writes to a new file. Only the file's owner can read it.
   *
   * @throws UncheckedIOException if the file already exists or cannot be written; the message
   *     includes the path
   */
  public static Recorder to(Path file) {
    return to(file.toString(), RecordingFile.create(file), MAX_QUEUED_BYTES);
  }

  /**
   * Creates a recorder that writes to a stream and closes the stream at the end.
   *
   * @param name the name of the recording, for log messages
   * @param maxQueuedBytes the maximum backlog for the stream, above which recording stops; a single
   *     input may exceed it
   */
  public static Recorder to(String name, OutputStream out, long maxQueuedBytes) {

    RecordWriter writer =
        new RecordWriter(
            out,
            maxQueuedBytes,
            failure ->
                LOG.error(
                    "recording {} stopped: the disk failed; the node continues", name, failure));
    var _ = writer.offer(RecordingFile.header());
    writer.start();
    return new Recorder(name, writer);
  }

  private Recorder(String name, RecordWriter writer) {
    this.name = name;
    this.writer = writer;
  }

  @Override
  public DrivenNode make(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Now created) {
    if (!made.compareAndSet(false, true)) {
      throw new IllegalStateException(name + " is already recording another node");
    }
    String strategy =
        Objects.requireNonNullElseGet(ports.strategy(), settings.push()::strategyProvider).name();
    StepObserver observer = new StepObserver(ports.codec());
    GossipNode node =
        new GossipNode(
            settings, self, observer.ports(ports), observer.environment(environment), created);
    OrgId org = node.view().org();
    return new RecordedNode(
        name,
        node,
        observer,
        RecordingFile.codec(ports.codec()),
        writer,
        new Entry.Made(settings, strategy, self, org, created, observer.endStep("")));
  }

  /** Waits at most five seconds for the recording to be written. */
  @Override
  public void close() {
    writer.end(new byte[0]);
    if (!writer.join(CLOSE_MILLIS)) {
      LOG.error("recording {} is incomplete: timed out while writing its last entries", name);
    }
  }
}
