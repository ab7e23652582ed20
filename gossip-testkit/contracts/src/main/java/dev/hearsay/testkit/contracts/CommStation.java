// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import java.util.function.Supplier;

/**
 * A transport under test, together with the recorder that listens to it. Only the test thread calls
 * the transport, just as only the node loop does in a real node.
 *
 * @param comm the transport
 * @param recorder the listener that records the transport's callbacks
 * @param address supplies the transport's endpoint; called only after startup, because the port may
 *     not be chosen until then
 */
public record CommStation(Comm comm, CommRecorder recorder, Supplier<Endpoint> address) {

  /** Pairs a transport that has not been started yet with a new recorder. */
  public static CommStation of(Comm comm, Supplier<Endpoint> address) {
    return new CommStation(comm, new CommRecorder(), address);
  }

  /** Starts the transport. */
  public CommStation start() {
    comm.start(recorder);
    return this;
  }

  /** Returns the endpoint that other transports dial to reach this transport. */
  public Endpoint endpoint() {
    return address.get();
  }

  /** Opens outbound link {@code number} to {@code other} and waits until it is up on this side. */
  public LinkId connect(long number, CommStation other) {
    LinkId link = LinkId.outbound(number);
    comm.dial(link, other.endpoint());
    recorder.awaitUp(link);
    return link;
  }

  /** Writes all the envelopes without waiting, even if the link is full. */
  public void writeAll(LinkId link, Iterable<Envelope> envelopes) {
    envelopes.forEach(envelope -> comm.write(link, envelope));
  }
}
