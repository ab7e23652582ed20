// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.ForwardingCommListener;
import java.util.Queue;

/** A transport that records all received envelopes. */
final class EnvelopeRecorder extends ForwardingComm {
  private final Queue<Envelope> recorded;

  EnvelopeRecorder(Comm comm, Queue<Envelope> recorded) {
    super(comm);
    this.recorded = recorded;
  }

  @Override
  public void start(CommListener listener) {
    super.start(
        new ForwardingCommListener(listener) {
          @Override
          public void received(LinkId link, Envelope envelope) {
            recorded.add(envelope);
            super.received(link, envelope);
          }
        });
  }
}
