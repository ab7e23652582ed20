// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.TlsFailure;
import org.jspecify.annotations.Nullable;

/** Forwards to a correct transport; a subclass adds one fault. */
class ModifiedComm extends ForwardingComm implements CommListener {

  private @Nullable CommListener listener;

  ModifiedComm(Comm comm) {
    super(comm);
  }

  final CommListener target() {
    CommListener given = listener;
    if (given == null) {
      throw new IllegalStateException("not started");
    }
    return given;
  }

  @Override
  public void start(CommListener given) {
    listener = given;
    delegate().start(this);
  }

  @Override
  public void linkUp(LinkId link, LinkInfo info) {
    target().linkUp(link, info);
  }

  @Override
  public void received(LinkId link, Envelope envelope) {
    target().received(link, envelope);
  }

  @Override
  public void receiving(LinkId link, int bytes) {
    target().receiving(link, bytes);
  }

  @Override
  public void writable(LinkId link) {
    target().writable(link);
  }

  @Override
  public void tlsFailed(LinkId link, TlsFailure cause) {
    target().tlsFailed(link, cause);
  }

  @Override
  public void linkDown(LinkId link, LinkEnd cause, String detail) {
    target().linkDown(link, cause, detail);
  }

  @Override
  public void pinged(long token, boolean answered, String detail) {
    target().pinged(token, answered, detail);
  }

  @Override
  public void refused(Rejection reason, String remoteHost, String detail) {
    target().refused(reason, remoteHost, detail);
  }

  @Override
  public void deliverCalled(String remoteHost) {
    target().deliverCalled(remoteHost);
  }

  @Override
  public void acceptFailed(String detail) {
    target().acceptFailed(detail);
  }
}
