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

/** A reporter that counts rejections, recording the reason and the source of each. */
@InternalApi
public final class Rejections {

  private final GossipMetrics metrics;
  private final String subject;

  /** Creates an instance that reports each rejection to {@code metrics}. */
  public Rejections(GossipMetrics metrics) {
    this(metrics, "");
  }

  private Rejections(GossipMetrics metrics, String subject) {
    this.metrics = metrics;
    this.subject = subject;
  }

  /** Returns a summary for the log, followed by the detail if there is one. */
  public static String describe(String summary, String detail) {
    return detail.isEmpty() ? summary : summary + ": " + detail;
  }

  /** Returns a reporter that prefixes each detail with {@code subject}. */
  public Rejections about(String subject) {
    return new Rejections(metrics, this.subject + subject);
  }

  /**
   * Counts a rejection.
   *
   * @param from the authenticated peer that sent the rejected item
   * @param detail a one-line description for the log; empty if the reason is self-explanatory
   */
  public void add(Rejection reason, PkiId from, String detail) {
    add(reason, from.toString(), detail);
  }

  /**
   * Counts a rejection.
   *
   * @param from the connection on which the rejected item arrived
   * @param detail a one-line description for the log; empty if the reason is self-explanatory
   */
  public void add(Rejection reason, ConnectionInfo from, String detail) {
    add(reason, from.peer().pkiId(), detail);
  }

  /**
   * Counts a rejection that was not caused by an authenticated peer.
   *
   * @param source the origin of the rejected item, such as an address
   * @param detail a one-line description for the log; empty if the reason is self-explanatory
   */
  public void add(Rejection reason, String source, String detail) {
    String line = subject.isEmpty() ? detail : subject.concat(detail);
    metrics.on(new GossipEvent.Rejected(reason, source, line));
  }

  /**
   * Returns a callback for the result of a verification. If the verification failed, the callback
   * counts a rejection. Otherwise, it passes the verified value to {@code onPassed}.
   *
   * @param from the peer that sent the message
   * @param what a prefix for the description of a failure; may be empty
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

  /** Counts a message that was dropped from a queue. */
  public void drop(GossipEvent.Queue queue, Rejection reason, String source, String detail) {
    add(reason, source, detail);
    metrics.on(new GossipEvent.Dropped(queue, reason));
  }
}
