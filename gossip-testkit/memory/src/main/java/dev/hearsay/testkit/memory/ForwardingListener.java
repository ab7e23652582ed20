// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;

/**
 * A listener that forwards every callback to another listener. Implementations override the methods
 * they want to change.
 */
@InternalApi
public interface ForwardingListener extends CommListener {

  /** Returns the delegate listener. */
  CommListener target();

  @Override
  default void linkUp(LinkId link, LinkInfo info) {
    target().linkUp(link, info);
  }

  @Override
  default void received(LinkId link, Envelope envelope) {
    target().received(link, envelope);
  }

  @Override
  default void receiving(LinkId link, int bytes) {
    target().receiving(link, bytes);
  }

  @Override
  default void writable(LinkId link) {
    target().writable(link);
  }

  @Override
  default void linkDown(LinkId link, LinkEnd cause, String detail) {
    target().linkDown(link, cause, detail);
  }

  @Override
  default void pinged(long token, boolean answered, String detail) {
    target().pinged(token, answered, detail);
  }

  @Override
  default void refused(Rejection reason, String remoteHost, String detail) {
    target().refused(reason, remoteHost, detail);
  }
}
