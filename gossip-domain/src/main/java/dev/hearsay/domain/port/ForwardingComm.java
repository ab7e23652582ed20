// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import java.util.Objects;
import java.util.Optional;

/**
 * A base class for wrappers that forwards every call to another transport. A subclass overrides
 * only the methods that it changes, and stays correct when a later release adds a method.
 *
 * <p>{@link TlsTrust} is a port of its own, so keep passing the delegate for that port.
 */
public abstract class ForwardingComm implements Comm {

  private final Comm delegate;

  /** Creates a transport that forwards to {@code delegate}. */
  protected ForwardingComm(Comm delegate) {
    this.delegate = Objects.requireNonNull(delegate, "delegate");
  }

  /** Returns the transport that this one wraps. */
  protected final Comm delegate() {
    return delegate;
  }

  @Override
  public void start(CommListener listener) {
    delegate.start(listener);
  }

  @Override
  public void dial(LinkId link, Endpoint endpoint) {
    delegate.dial(link, endpoint);
  }

  @Override
  public void request(LinkId link, int messages) {
    delegate.request(link, messages);
  }

  @Override
  public boolean write(LinkId link, Envelope envelope) {
    return delegate.write(link, envelope);
  }

  @Override
  public int maxMessageBytes() {
    return delegate.maxMessageBytes();
  }

  @Override
  public Optional<Resolver> resolver() {
    return delegate.resolver();
  }

  @Override
  public void finish(LinkId link) {
    delegate.finish(link);
  }

  @Override
  public void abort(LinkId link, String reason) {
    delegate.abort(link, reason);
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    delegate.ping(token, endpoint);
  }

  @Override
  public void close() {
    delegate.close();
  }
}
