// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;

/**
 * A listener for the events of an {@link OrdererClient}. It is called on the client's threads, so
 * an implementation should only queue the event and return. Calls for the same delivery never
 * overlap.
 */
public interface OrdererListener {

  /**
   * Reports that a block has arrived. It counts as one of the requested blocks, and has not been
   * verified.
   */
  void received(long delivery, Bytes block);

  /**
   * Reports that more bytes of a large block have arrived, as {@link CommListener#receiving} does
   * for a link. Without these reports, an orderer that is sending a large block seems to be silent.
   */
  void receiving(long delivery, int bytes);

  /**
   * Reports that a delivery is about to end because of TLS, like {@link CommListener#tlsFailed}.
   */
  void tlsFailed(long delivery, TlsFailure cause);

  /**
   * Reports what the client has found out by probing a silent connection. The delivery continues in
   * any case, because an outage may be short. A client that does not probe never calls this method.
   */
  void probed(long delivery, ProbeResult finding);

  /**
   * Reports that a delivery has ended or failed to start. Called once per delivery, unless the
   * delivery was canceled.
   *
   * @param detail a one-line description for the log
   */
  void ended(long delivery, DeliveryEnd cause, String detail);

  /** What a client has found out about the orderer of a delivery that is still open. */
  enum ProbeResult {
    /**
     * Nothing answers at the endpoint, neither on the delivery's connection nor on a new one. This
     * finding is repeated after each attempt to connect.
     */
    ENDPOINT_UNREACHABLE,
    /**
     * The connection has opened, but the orderer has not answered on it within the connect timeout.
     * The orderer may hang behind a proxy. This finding holds until {@link #ANSWERED}, or until a
     * block begins to arrive.
     */
    CONNECTED_BUT_SILENT,
    /**
     * The client's check of a quiet connection has been answered. If that answer did not come from
     * the orderer, the client will report a lost connection as {@code UNREACHABLE}.
     */
    ANSWERED;

    /** Describes {@link #CONNECTED_BUT_SILENT} to operators. */
    public static final String SILENT_ORDERER_TEXT =
        "a connection opens, but the orderer does not answer; it may hang behind a proxy";
  }
}
