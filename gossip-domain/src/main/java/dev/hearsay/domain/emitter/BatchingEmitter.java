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
 * A buffer that briefly collects messages into batches, so that peers only have to be selected once
 * per batch.
 *
 * <p>The first message after an idle period is emitted immediately. Subsequent messages are
 * collected until the configured latency has elapsed since the last batch, or until their number
 * reaches the configured burst size. As a result, no message waits longer than the latency, and
 * small batches are emitted at most once per latency period.
 *
 * <p>Confined to the node loop. A batch is removed from the buffer before the batch is passed to
 * the listener, so the listener can safely add more messages. This class does not deduplicate
 * messages. A full buffer drops its oldest messages. Nothing is emitted after {@link #stop()}.
 *
 * @param <M> the type of the messages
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
   * Creates an empty emitter.
   *
   * @param weigher a function that returns the size of a message in bytes
   * @param alarm a callback that schedules a call to {@link #due} after the given delay
   * @param listener the callback that receives each batch as a non-empty, unmodifiable list, oldest
   *     first. It may add more messages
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
   * Adds a message. The message is emitted immediately if the emitter has been idle or if the
   * number of pending messages reaches the burst size. Otherwise, it is emitted within the
   * configured latency.
   *
   * @return the number of older messages that were dropped to make room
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

  /**
   * Handles the timer that was scheduled through the {@code alarm} callback. Emits the pending
   * messages if the configured latency has passed since the last batch.
   */
  public void due(Now now) {
    alarmSet = false;
    if (!buffer.isEmpty() && isQuiet(now)) {
      emit(now);
    }
    setAlarm(now);
  }

  /** Emits the pending messages at once, because someone is waiting for them. */
  public void flush(Now now) {
    if (!buffer.isEmpty()) {
      emit(now);
    }
  }

  /** Discards the pending messages and stops emitting. */
  public void stop() {
    stopped = true;
    buffer.clear();
    pendingBytes = 0;
  }

  /** Returns the number of pending messages. */
  public int size() {
    return buffer.size();
  }

  /** Returns the total size of the pending messages in bytes. */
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

  /** Returns whether nothing has been emitted for at least the configured latency. */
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
