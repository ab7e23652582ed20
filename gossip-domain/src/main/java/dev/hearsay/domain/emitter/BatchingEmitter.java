// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.emitter;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Collects messages for a moment, so that one selection of peers serves a whole batch.
 *
 * <p>The first message after a quiet time is handed over at once. The following ones are collected
 * until the latency has passed since the last batch, or a burst is complete. So no message waits
 * longer than the latency, and small batches follow each other no faster.
 *
 * <p>Owned by the node loop. A batch is taken out of the buffer before it is handed over, so the
 * listener may add more. Messages are not de-duplicated here. A full buffer drops its oldest
 * messages, and after {@link #stop()} nothing is handed over.
 *
 * @param <M> what is collected
 */
@InternalApi
public final class BatchingEmitter<M> {

  private final EmitterSettings settings;
  private final ToIntFunction<M> weigher;
  private final Consumer<Duration> alarm;
  private final BiConsumer<List<M>, Now> listener;
  private final ArrayDeque<Pending<M>> buffer = new ArrayDeque<>();
  private long pendingBytes;
  private long quietFromNanos;
  private boolean hasEmitted;
  private boolean alarmSet;
  private boolean stopped;

  private record Pending<M>(M message, int bytes, int remaining) {}

  /**
   * An empty emitter.
   *
   * @param weigher the size of a message in bytes
   * @param alarm has {@link #due} called after a time
   * @param listener takes the batches: never empty, oldest first, unmodifiable. It may add more
   */
  public BatchingEmitter(
      EmitterSettings settings,
      ToIntFunction<M> weigher,
      Consumer<Duration> alarm,
      BiConsumer<List<M>, Now> listener) {
    this.settings = settings;
    this.weigher = weigher;
    this.alarm = alarm;
    this.listener = listener;
  }

  /**
   * Adds a message. It is handed over at once after a quiet time or if it completes a burst, else
   * within the latency.
   *
   * @return how many older messages were dropped to make room
   */
  public int add(M message, Now now) {
    if (stopped || settings.iterations() == 0) {
      return 0;
    }
    int bytes = weigher.applyAsInt(message);
    int dropped = makeRoom(bytes);
    append(new Pending<>(message, bytes, settings.iterations()));
    if (buffer.size() >= settings.burstSize() || isQuiet(now)) {
      emit(now);
    }
    setAlarm(now);
    return dropped;
  }

  /** The latency may be over. */
  public void due(Now now) {
    alarmSet = false;
    if (!buffer.isEmpty() && isQuiet(now)) {
      emit(now);
    }
    setAlarm(now);
  }

  /** Drops what was collected; nothing is handed out any more. */
  public void stop() {
    stopped = true;
    buffer.clear();
    pendingBytes = 0;
  }

  /** The number of messages that wait. */
  public int size() {
    return buffer.size();
  }

  /** What the messages that wait weigh together. */
  public long pendingBytes() {
    return pendingBytes;
  }

  private int makeRoom(int bytes) {
    int dropped = 0;
    while (!buffer.isEmpty() && !fits(bytes)) {
      removeFirst();
      dropped++;
    }
    return dropped;
  }

  private boolean fits(int bytes) {
    return buffer.size() < settings.maxPending()
        && pendingBytes + bytes <= settings.maxPendingBytes();
  }

  /** Whether nothing has left for as long as the latency. */
  private boolean isQuiet(Now now) {
    return !hasEmitted || now.elapsedNanos() - quietFromNanos >= 0;
  }

  private void setAlarm(Now now) {
    if (!alarmSet && !buffer.isEmpty()) {
      alarmSet = true;
      alarm.accept(Duration.ofNanos(quietFromNanos - now.elapsedNanos()));
    }
  }

  private void emit(Now now) {
    hasEmitted = true;
    quietFromNanos = now.elapsedNanos() + settings.latency().toNanos();
    List<M> batch = new ArrayList<>(buffer.size());
    for (int left = buffer.size(); left > 0; left--) {
      Pending<M> next = removeFirst();
      batch.add(next.message());
      if (next.remaining() > 1) {
        append(new Pending<>(next.message(), next.bytes(), next.remaining() - 1));
      }
    }
    listener.accept(Collections.unmodifiableList(batch), now);
  }

  private void append(Pending<M> next) {
    buffer.addLast(next);
    pendingBytes += next.bytes();
  }

  private Pending<M> removeFirst() {
    Pending<M> first = buffer.removeFirst();
    pendingBytes -= first.bytes();
    return first;
  }
}
