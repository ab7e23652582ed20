// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import java.util.Objects;

/**
 * A base class for wrappers that forwards every report to another listener. A subclass overrides
 * only the methods that it changes, and stays correct when a later release adds a method.
 */
public abstract class ForwardingCommListener implements CommListener {
  private final CommListener delegate;

  /** Creates a listener that forwards to {@code delegate}. */
  protected ForwardingCommListener(CommListener delegate) {
    this.delegate = Objects.requireNonNull(delegate, "delegate");
  }

  @Override
  public void linkUp(LinkId link, LinkInfo info) {
    delegate.linkUp(link, info);
  }

  @Override
  public void received(LinkId link, Envelope envelope) {
    delegate.received(link, envelope);
  }

  @Override
  public void receiving(LinkId link, int bytes) {
    delegate.receiving(link, bytes);
  }

  @Override
  public void writable(LinkId link) {
    delegate.writable(link);
  }

  @Override
  public void tlsFailed(LinkId link, TlsFailure cause) {
    delegate.tlsFailed(link, cause);
  }

  @Override
  public void linkDown(LinkId link, LinkEnd cause, String detail) {
    delegate.linkDown(link, cause, detail);
  }

  @Override
  public void pinged(long token, boolean answered, String detail) {
    delegate.pinged(token, answered, detail);
  }

  @Override
  public void refused(Rejection reason, String remoteHost, String detail) {
    delegate.refused(reason, remoteHost, detail);
  }

  @Override
  public void deliverCalled(String remoteHost) {
    delegate.deliverCalled(remoteHost);
  }

  @Override
  public void acceptFailed(String detail) {
    delegate.acceptFailed(detail);
  }
}
