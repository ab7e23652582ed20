// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.InlineListener;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts one node's activity across restarts. This class is thread-safe. */
public final class NodeStatistics implements InlineListener {
  private final LongAdder messages = new LongAdder();
  private final LongAdder dials = new LongAdder();
  private final LongAdder bytesSent = new LongAdder();
  private final LongAdder blockCopies = new LongAdder();
  private final LongAdder signatures = new LongAdder();
  private final RateMeter messageRate = new RateMeter();
  private final Map<Rejection, Long> rejections = new ConcurrentHashMap<>();

  @Override
  public void on(GossipEvent event) {
    switch (event) {
      case GossipEvent.MessageSent sent -> {
        messages.increment();
        bytesSent.add(sent.bytes());
      }
      case GossipEvent.MessageReceived received -> messages.increment();
      case GossipEvent.DialStarted dial -> dials.increment();
      case GossipEvent.Rejected rejected -> rejections.merge(rejected.reason(), 1L, Long::sum);
      case GossipEvent.SignaturesChecked checked -> signatures.add(checked.count());
      case GossipEvent.BlockPushed pushed -> blockCopies.add(pushed.copies());
      default -> {}
    }
  }

  /** Returns the number of messages sent and received. */
  public long messages() {
    return messages.sum();
  }

  /**
   * Takes a sample of the message count and returns the number of messages per second, averaged
   * over the samples from the last three seconds.
   *
   * @param nowNanos the current time, from {@link System#nanoTime}
   */
  public synchronized double messagesPerSecond(long nowNanos) {
    return messageRate.perSecond(messages(), nowNanos);
  }

  /** Returns the number of dials started. */
  public long dials() {
    return dials.sum();
  }

  /** Returns the total size of the messages sent, in bytes. */
  public long bytesSent() {
    return bytesSent.sum();
  }

  /** Returns the number of block copies pushed. */
  public long blockCopies() {
    return blockCopies.sum();
  }

  /** Returns the number of signatures verified. */
  public long signatures() {
    return signatures.sum();
  }

  /** Returns the number of rejections by reason, omitting reasons that have not occurred. */
  public Map<Rejection, Long> rejections() {
    return new TreeMap<>(rejections);
  }
}
