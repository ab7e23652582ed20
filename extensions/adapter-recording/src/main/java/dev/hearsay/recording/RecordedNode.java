// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.time.Now;
import dev.hearsay.recording.Entry.EndReason;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node whose steps are recorded, including steps that throw. If an entry cannot be encoded or
 * written, an error is logged and the node continues without recording.
 */
final class RecordedNode implements DrivenNode {

  private static final Logger LOG = LoggerFactory.getLogger(RecordedNode.class);

  /** The number of inputs between two checkpoints. */
  private static final int CHECKPOINT_INTERVAL = 1_000;

  private final String name;
  private final GossipNode node;
  private final StepObserver observer;
  private final RecordCodec<Entry> codec;
  private final RecordWriter writer;
  private long inputs;
  private long unrecorded;
  private boolean ended;

  /**
   * Starts recording a new node.
   *
   * @param name the name of the recording, for log messages
   * @param made the first entry
   */
  RecordedNode(
      String name,
      GossipNode node,
      StepObserver observer,
      RecordCodec<Entry> codec,
      RecordWriter writer,
      Entry.Made made) {
    this.name = name;
    this.node = node;
    this.observer = observer;
    this.codec = codec;
    this.writer = writer;
    write(made);
  }

  @Override
  public void start(Now moment) {
    try {
      node.start(moment);
    } catch (RuntimeException | Error bug) {
      writeStart(moment, bug.getClass().getName());
      end(EndReason.BUG, observer.stateHash(node.view()), bug.toString());
      throw bug;
    }
    writeStart(moment, "");
  }

  @Override
  public void step(Input input, Now moment) {
    if (isLast(input)) {
      writeCheckpoint(node.view());
    }
    try {
      node.step(input, moment);
    } catch (RuntimeException | Error bug) {
      writeStep(input, moment, bug.getClass().getName());
      end(EndReason.BUG, observer.stateHash(node.view()), bug.toString());
      throw bug;
    }
    node.show();
    writeStep(input, moment, "");
    NodeView view = node.view();
    if (view.stopped()) {
      end(EndReason.STOPPED, observer.stateHash(view), "");
    } else if (inputs % CHECKPOINT_INTERVAL == 0) {
      writeCheckpoint(view);
    }
  }

  /** Returns whether an input stops the node. The state of a stopped node is empty. */
  static boolean isLast(Input input) {
    return input instanceof Input.Commanded(long _, Input.Command.Stop _);
  }

  /**
   * Does nothing, because a recorded node already updates its view after every step. Those updates
   * make it possible to compare the replayed state with the recorded state.
   */
  @Override
  public void show() {}

  @Override
  public void readBlocksFrom(Function<ChannelId, BlockReader> ledgers) {
    node.readBlocksFrom(ledgers);
  }

  @Override
  public NodeView view() {
    return node.view();
  }

  private void writeStart(Now moment, String thrown) {
    if (!ended) {
      write(new Entry.Started(moment, observer.endStep(thrown)));
    }
  }

  private void writeStep(Input input, Now moment, String thrown) {
    if (!ended && write(new Entry.Stepped(input, moment, observer.endStep(thrown)))) {
      inputs++;
    } else {
      unrecorded++;
    }
  }

  private void writeCheckpoint(NodeView view) {
    if (!ended) {
      write(new Entry.Checkpoint(inputs, observer.stateHash(view)));
    }
  }

  /**
   * Writes an entry, or ends the recording if that fails.
   *
   * @return whether the entry was written
   */
  private boolean write(Entry entry) {
    if (writer.isFinished()) {
      stop();
      return false;
    }
    byte[] frame;
    try {
      frame = RecordingFile.frame(codec, entry);
    } catch (RuntimeException unwritable) {
      LOG.error(
          "recording {} stopped after {} inputs: the next input cannot be encoded",
          name,
          inputs,
          unwritable);
      end(EndReason.UNWRITABLE, Bytes.EMPTY, unwritable.toString());
      return false;
    }
    if (!writer.offer(frame)) {
      LOG.error(
          "recording {} stopped after {} inputs: the disk is slower than the node", name, inputs);
      end(EndReason.TOO_SLOW, Bytes.EMPTY, "the disk is slower than the node");
      return false;
    }
    return true;
  }

  private void end(EndReason reason, Bytes stateHash, String detail) {
    if (!ended) {
      writer.end(RecordingFile.frame(codec, new Entry.Ended(reason, inputs, stateHash, detail)));
      stop();
    } else if (unrecorded > 0) {
      LOG.error("recording {} is missing at least the last {} inputs", name, unrecorded);
    }
  }

  private void stop() {
    ended = true;
    observer.stop();
  }
}
