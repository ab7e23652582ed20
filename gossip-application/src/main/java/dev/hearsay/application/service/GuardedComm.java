// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transport that turns an exception into the network failure that the node already handles: a
 * failed dial, a broken link or an unanswered ping. The transport may later report the end of the
 * same link, which the node ignores.
 */
final class GuardedComm extends ForwardingComm {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final int MAX_METHODS = 16;

  private final RepeatFilter<String> repeats =
      new RepeatFilter<>(Duration.ofMinutes(1), MAX_METHODS);
  private final LongSupplier elapsedNanos;

  @SuppressWarnings("NullAway.Init") // Set before the node's thread starts.
  private CommListener listener;

  GuardedComm(Comm adapter, LongSupplier elapsedNanos) {
    super(adapter);
    this.elapsedNanos = elapsedNanos;
  }

  @Override
  public void start(CommListener listener) {
    this.listener = listener;
    super.start(listener);
  }

  @Override
  public void dial(LinkId link, Endpoint endpoint) {
    failureOf("dial", () -> super.dial(link, endpoint))
        .ifPresent(detail -> drop(link, LinkEnd.DIAL_FAILED, detail));
  }

  @Override
  public void request(LinkId link, int messages) {
    failureOf("request", () -> super.request(link, messages))
        .ifPresent(detail -> drop(link, LinkEnd.FAILED, detail));
  }

  @Override
  public boolean write(LinkId link, Envelope envelope) {
    try {
      return AdapterException.call(delegate(), "write", () -> super.write(link, envelope));
    } catch (AdapterException failure) {
      drop(link, LinkEnd.FAILED, report("write", failure));
      return false;
    }
  }

  @Override
  public void finish(LinkId link) {
    failureOf("finish", () -> super.finish(link))
        .ifPresent(detail -> drop(link, LinkEnd.CLOSED_HERE, detail));
  }

  @Override
  public void abort(LinkId link, String reason) {
    failureOf("abort", () -> super.abort(link, reason))
        .ifPresent(detail -> listener.linkDown(link, LinkEnd.CLOSED_HERE, detail));
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    failureOf("ping", () -> super.ping(token, endpoint))
        .ifPresent(detail -> listener.pinged(token, false, detail));
  }

  /** Reports the cause first, because aborting reports only that this node has closed the link. */
  private void drop(LinkId link, LinkEnd cause, String detail) {
    listener.linkDown(link, cause, detail);
    abort(link, "the transport failed");
  }

  private Optional<String> failureOf(String method, Runnable call) {
    try {
      AdapterException.run(delegate(), method, call);
      return Optional.empty();
    } catch (AdapterException failure) {
      return Optional.of(report(method, failure));
    }
  }

  private String report(String method, AdapterException failure) {
    LOG.debug("the transport's stack trace", failure);
    warn(method, "gives up a connection", failure.getMessage());
    return failure.getMessage();
  }

  void acceptFailed(String detail) {
    warn("accept", "cannot accept connections", detail);
  }

  private void warn(String method, String consequence, String detail) {
    repeats
        .tryPass(method, elapsedNanos.getAsLong())
        .ifPresent(before ->
            LOG.warn(
                "the transport is failing, so the node {}: {}{}",
                consequence,
                detail,
                before.asSuffix()));
  }
}
