// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts what one node does, including restarts. Thread-safe. */
public final class NodeStatistics implements GossipMetrics {
  private final LongAdder messages = new LongAdder();
  private final LongAdder dials = new LongAdder();
  private final LongAdder bytesSent = new LongAdder();
  private final LongAdder blockCopies = new LongAdder();
  private final LongAdder signatures = new LongAdder();
  private final RateMeter messageRate = new RateMeter();
  private final Map<Rejection, LongAdder> rejections = new EnumMap<>(Rejection.class);

  /** All counts are 0. */
  public NodeStatistics() {
    for (Rejection reason : Rejection.values()) {
      rejections.put(reason, new LongAdder());
    }
  }

  @Override
  public void on(GossipEvent event) {
    switch (event) {
      case GossipEvent.MessageSent sent -> {
        messages.increment();
        bytesSent.add(sent.bytes());
      }
      case GossipEvent.MessageReceived received -> messages.increment();
      case GossipEvent.DialStarted dial -> dials.increment();
      case GossipEvent.Rejected rejected -> count(rejected.reason());
      case GossipEvent.SignaturesChecked checked -> signatures.add(checked.count());
      case GossipEvent.BlockPushed pushed -> blockCopies.add(pushed.copies());
      default -> {}
    }
  }

  /** Demos and benchmarks print results, and log only what they add a listener for. */
  @Override
  public boolean replacesLog() {
    return true;
  }

  private void count(Rejection reason) {
    LongAdder counter = rejections.get(reason);
    if (counter != null) {
      counter.increment();
    }
  }

  /** Messages that it has sent and received. */
  public long messages() {
    return messages.sum();
  }

  /**
   * Messages per second, averaged over the last three seconds in which this was asked.
   *
   * @param nowNanos the time now, by {@link System#nanoTime}
   */
  public synchronized double messagesPerSecond(long nowNanos) {
    return messageRate.perSecond(messages(), nowNanos);
  }

  /** Dials that it has started. */
  public long dials() {
    return dials.sum();
  }

  /** Bytes of the messages that it has sent. */
  public long bytesSent() {
    return bytesSent.sum();
  }

  /** Copies of blocks that it has pushed. */
  public long blockCopies() {
    return blockCopies.sum();
  }

  /** Signatures that it has verified. */
  public long signatures() {
    return signatures.sum();
  }

  /** Rejections by reason; without reasons that have not occurred. */
  public Map<Rejection, Long> rejections() {
    Map<Rejection, Long> counted = new EnumMap<>(Rejection.class);
    rejections.forEach((reason, counter) -> {
      if (counter.sum() > 0) {
        counted.put(reason, counter.sum());
      }
    });
    return counted;
  }
}
