// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerificationResult;
import java.util.function.BiConsumer;

/** Counts what is rejected, with the reason and who caused it. */
@InternalApi
public final class Rejections {

  private final GossipMetrics metrics;
  private final String subject;

  /** Reports each rejection to {@code metrics}. */
  public Rejections(GossipMetrics metrics) {
    this(metrics, "");
  }

  private Rejections(GossipMetrics metrics, String subject) {
    this.metrics = metrics;
    this.subject = subject;
  }

  /** The same, but each detail begins with {@code subject}. */
  public Rejections about(String subject) {
    return new Rejections(metrics, this.subject + subject);
  }

  /**
   * Counts a rejection.
   *
   * @param from the authenticated peer that sent what is rejected
   * @param detail one line for a log; empty if the reason says all
   */
  public void add(Rejection reason, PkiId from, String detail) {
    add(reason, from.toString(), detail);
  }

  /**
   * Counts a rejection.
   *
   * @param from the connection on which it came
   * @param detail one line for a log; empty if the reason says all
   */
  public void add(Rejection reason, ConnectionInfo from, String detail) {
    add(reason, from.peer().pkiId(), detail);
  }

  /**
   * Counts a rejection that no authenticated peer caused.
   *
   * @param source what caused it, such as an address
   * @param detail one line for a log; empty if the reason says all
   */
  public void add(Rejection reason, String source, String detail) {
    String line = subject.isEmpty() ? detail : subject.concat(detail);
    metrics.on(new GossipEvent.Rejected(reason, source, line));
  }

  /**
   * A callback for a verification: it counts a failure, and passes on only what was verified.
   *
   * @param from the peer that sent the message
   * @param what stands before the detail of a failure; may be empty
   */
  public <V> BiConsumer<VerificationResult<V>, Now> unlessFailed(
      PkiId from, String what, BiConsumer<V, Now> onPassed) {
    return (result, now) -> {
      switch (result) {
        case VerificationResult.Passed<V>(V verified) -> onPassed.accept(verified, now);
        case VerificationResult.Failed<V>(Rejection reason, String detail) ->
            add(reason, from, what + (what.isEmpty() || detail.isEmpty() ? "" : ", ") + detail);
      }
    };
  }

  /** Counts a message that a queue has dropped. */
  public void drop(GossipEvent.Queue queue, Rejection reason, String source, String detail) {
    add(reason, source, detail);
    metrics.on(new GossipEvent.Dropped(queue, reason));
  }
}
