// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.platform.Threads;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Writes the frames of a recording on its own thread. The queue is bounded in bytes, and frames
 * that do not fit are rejected, so the node never waits for the disk.
 */
final class RecordWriter {

  /** An empty frame ends the recording. */
  private static final byte[] END = {};

  private final OutputStream out;
  private final long maxQueuedBytes;
  private final Consumer<IOException> onFailure;
  private final BlockingQueue<byte[]> frames = new LinkedBlockingQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final Thread thread;
  private volatile boolean over;

  /**
   * Creates a writer that writes nothing until {@link #start} is called.
   *
   * @param out the stream, which is flushed whenever the queue is empty and closed at the end
   * @param onFailure called on the writer thread if the stream fails; nothing is written after that
   */
  RecordWriter(OutputStream out, long maxQueuedBytes, Consumer<IOException> onFailure) {
    this.out = out;
    this.maxQueuedBytes = maxQueuedBytes;
    this.onFailure = onFailure;
    this.thread = Threads.unstarted("recorder", this::run);
  }

  void start() {
    thread.start();
  }

  /**
   * Queues a frame. A frame that exceeds the limit is accepted if the queue is empty.
   *
   * @return false if the queue is full
   */
  boolean offer(byte[] frame) {
    long queued = queuedBytes.get();
    if (queued > 0 && queued + frame.length > maxQueuedBytes) {
      return false;
    }
    queuedBytes.addAndGet(frame.length);
    frames.add(frame);
    return true;
  }

  /** Queues the last frame, even if the queue is full. */
  void end(byte[] last) {
    over = true;
    frames.add(last);
    frames.add(END);
  }

  /**
   * Returns whether the writer has stopped accepting frames. It stops when the last frame is queued
   * or the stream fails.
   */
  boolean isFinished() {
    return over;
  }

  /**
   * Waits at most {@code millis} milliseconds for all frames to be written.
   *
   * @return whether all frames were written
   */
  boolean join(long millis) {
    try {
      thread.join(millis);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }

  private void run() {
    try (out) {
      for (byte[] frame = next(); frame.length > 0; frame = next()) {
        out.write(frame);
        queuedBytes.addAndGet(-frame.length);
      }
    } catch (IOException failure) {
      over = true;
      frames.clear();
      onFailure.accept(failure);
    } catch (InterruptedException interrupted) {
      over = true;
    }
  }

  private byte[] next() throws IOException, InterruptedException {
    byte[] ready = frames.poll();
    if (ready != null) {
      return ready;
    }
    out.flush();
    return frames.take();
  }
}
