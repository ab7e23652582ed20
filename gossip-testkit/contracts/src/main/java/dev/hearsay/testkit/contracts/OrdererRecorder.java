// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** A listener that records what a client reports, and lets a test wait for it. */
@InternalApi
public final class OrdererRecorder implements OrdererListener {

  /** Long, since only a failing test waits that long. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Map<Long, ResultQueue<Report>> reports = new ConcurrentHashMap<>();
  private final BooleanSupplier advance;

  /** A recorder for a client in real time. */
  public OrdererRecorder() {
    this(() -> false);
  }

  /**
   * A recorder for a client in virtual time.
   *
   * @param advance lets the next event happen; returns false if there is none
   */
  public OrdererRecorder(BooleanSupplier advance) {
    this.advance = advance;
  }

  sealed interface Report {}

  private record Received(Bytes block) implements Report {}

  /** The end of a delivery, as it was reported. */
  public record Ended(DeliveryEnd cause, String detail) implements Report {}

  private ResultQueue<Report> reports(long delivery) {
    return reports.computeIfAbsent(delivery, ignored -> new ResultQueue<>(advance, TIMEOUT));
  }

  @Override
  public void received(long delivery, Bytes block) {
    reports(delivery).accept(new Received(block));
  }

  @Override
  public void ended(long delivery, DeliveryEnd cause, String detail) {
    reports(delivery).accept(new Ended(cause, detail));
  }

  /** Waits for the next blocks of a delivery. Fails if it ends before. */
  public List<Bytes> awaitBlocks(long delivery, int count) {
    return reports(delivery).next(count).stream()
        .map(report ->
            switch (report) {
              case Received(Bytes block) -> block;
              case Ended ended -> throw new AssertionError("no block, but " + ended);
            })
        .toList();
  }

  /** Waits for the end of a delivery. Fails if a block comes instead. */
  public Ended awaitEnd(long delivery) {
    return switch (reports(delivery).next()) {
      case Received received -> throw new AssertionError("no end, but " + received);
      case Ended ended -> ended;
    };
  }

  /** Whether everything that was reported about a delivery was waited for. */
  public boolean hasNoMore(long delivery) {
    return reports(delivery).remaining().isEmpty();
  }
}
