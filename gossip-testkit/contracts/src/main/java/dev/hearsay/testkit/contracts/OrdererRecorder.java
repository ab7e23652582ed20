// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A listener that records an orderer client's callbacks and lets a test wait for them. */
@InternalApi
public final class OrdererRecorder implements OrdererListener {

  private final Map<Long, ResultQueue<Report>> reports = new ConcurrentHashMap<>();
  private final BooleanSupplier advance;

  /** Creates a recorder for a client that runs in real time. */
  public OrdererRecorder() {
    this(() -> false);
  }

  /**
   * Creates a recorder for a client that runs in virtual time.
   *
   * @param advance runs the next event, or returns false if there is none
   */
  public OrdererRecorder(BooleanSupplier advance) {
    this.advance = advance;
  }

  sealed interface Report {}

  private record Received(Bytes block) implements Report {}

  /** A report that a delivery has ended. */
  public record Ended(DeliveryEnd cause, String detail) implements Report {}

  private ResultQueue<Report> reports(long delivery) {
    return reports.computeIfAbsent(
        delivery, _ -> new ResultQueue<>(advance, ContractTimeout.get()));
  }

  @Override
  public void received(long delivery, Bytes block) {
    reports(delivery).accept(new Received(block));
  }

  @Override
  public void ended(long delivery, DeliveryEnd cause, String detail) {
    reports(delivery).accept(new Ended(cause, detail));
  }

  @Override
  public void receiving(long delivery, int bytes) {}

  @Override
  public void tlsFailed(long delivery, TlsFailure cause) {}

  @Override
  public void probed(long delivery, ProbeResult finding) {}

  /** Waits for the next {@code count} blocks of a delivery. Fails if the delivery ends first. */
  public List<Bytes> awaitBlocks(long delivery, int count) {
    return Stream.generate(reports(delivery)::next)
        .limit(count)
        .map(report ->
            switch (report) {
              case Received(Bytes block) -> block;
              case Ended ended -> throw new AssertionError("expected a block, but got " + ended);
            })
        .toList();
  }

  /** Waits for a delivery to end. Fails if a block arrives instead. */
  public Ended awaitEnd(long delivery) {
    return switch (reports(delivery).next()) {
      case Received received ->
          throw new AssertionError("expected the end of the delivery, but got " + received);
      case Ended ended -> ended;
    };
  }

  /** Waits for a delivery's next report, and returns whether it is a block. */
  boolean awaitBlockOrEnd(long delivery) {
    return reports(delivery).next() instanceof Received;
  }

  /** Returns whether the test has consumed every report about the given delivery. */
  public boolean hasNoMore(long delivery) {
    return reports(delivery).remaining().isEmpty();
  }
}
