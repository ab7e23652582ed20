// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.recording;

import dev.hearsay.application.node.BuiltInMaker;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.InternalSettings;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.routing.StrategyProvider;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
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
public final class Recorder implements BuiltInMaker, NodeMaker, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
  private static final long MAX_QUEUED_BYTES = 64L << 20;
  private static final long CLOSE_MILLIS = 5_000;

  private final String name;
  private final RecordWriter writer;
  private final @Nullable StrategyProvider strategies;
  private final InternalSettings internal;
  private final AtomicBoolean made = new AtomicBoolean();

  /**
   * Creates a recorder that writes to a new file. Only the file's owner can read it.
   *
   * @throws UncheckedIOException if the file already exists or cannot be written; the message
   *     includes the path
   */
  public static Recorder to(Path file) {
    return start(
        file.toString(),
        RecordingFile.create(file),
        MAX_QUEUED_BYTES,
        null,
        InternalSettings.defaults());
  }

  /**
   * Creates a recorder like {@link #to(Path)}, for a node with a custom block push strategy.
   * Replaying the recording requires the same strategy.
   *
   * @param strategies creates the strategy
   */
  public static Recorder to(Path file, StrategyProvider strategies) {
    return to(file, strategies, InternalSettings.defaults());
  }

  /** Creates a recorder like {@link #to(Path, StrategyProvider)}, with internal settings. */
  @InternalApi
  public static Recorder to(Path file, StrategyProvider strategies, InternalSettings internal) {
    return start(
        file.toString(), RecordingFile.create(file), MAX_QUEUED_BYTES, strategies, internal);
  }

  /**
   * Creates a recorder that writes to a stream and closes the stream at the end.
   *
   * @param name the name of the recording, for log messages
   * @param maxQueuedBytes the maximum backlog for the stream, above which recording stops; a single
   *     input may exceed it
   */
  public static Recorder to(String name, OutputStream out, long maxQueuedBytes) {
    return start(name, out, maxQueuedBytes, null, InternalSettings.defaults());
  }

  private static Recorder start(
      String name,
      OutputStream out,
      long maxQueuedBytes,
      @Nullable StrategyProvider strategies,
      InternalSettings internal) {
    RecordWriter writer =
        new RecordWriter(
            out,
            maxQueuedBytes,
            failure ->
                LOG.error(
                    "recording {} stopped: the disk failed; the node continues", name, failure));
    var ignored = writer.offer(RecordingFile.header());
    writer.start();
    return new Recorder(name, writer, strategies, internal);
  }

  private Recorder(
      String name,
      RecordWriter writer,
      @Nullable StrategyProvider strategies,
      InternalSettings internal) {
    this.name = name;
    this.writer = writer;
    this.strategies = strategies;
    this.internal = internal;
  }

  @InternalApi
  @Override
  public NodeMaker with(Compressor compressor) {
    return (settings, self, ports, environment, created) -> {
      if (!made.compareAndSet(false, true)) {
        throw new IllegalStateException(name + " is already recording another node");
      }
      StrategyProvider used = strategies == null ? settings.push().strategyProvider() : strategies;
      StepObserver observer = new StepObserver(ports.codec());
      GossipNode node =
          new GossipNode(
              settings,
              internal,
              used,
              self,
              observer.ports(ports),
              observer.environment(environment),
              compressor,
              created);
      OrgId org = node.view().org();
      return new RecordedNode(
          name,
          node,
          observer,
          RecordingFile.codec(ports.codec()),
          writer,
          new Entry.Made(
              settings, internal, used.name(), self, org, created, observer.endStep("")));
    };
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
