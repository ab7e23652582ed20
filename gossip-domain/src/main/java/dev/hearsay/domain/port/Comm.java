// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;

/**
 * A transport that carries streams of envelopes to and from other nodes.
 *
 * <p>The transport knows nothing about peers, handshakes or messages. Every method returns
 * immediately and never throws because of a network error. Results are reported to the {@link
 * CommListener} passed to {@link #start}. All methods except {@link #start} and {@link #close()}
 * are called from a single thread, the node loop.
 *
 * <p>Not promised: delivery; ordering across links; a timeout for dials; that a written envelope is
 * ever sent; that the remote side notices when a link closes.
 */
public interface Comm extends AutoCloseable {

  /**
   * Starts accepting links and reporting events to {@code listener}.
   *
   * @throws CommException if the transport cannot start, for example because the port is in use
   */
  void start(CommListener listener);

  /**
   * Opens an outbound link. {@link CommListener#linkUp} or {@link CommListener#linkDown} reports
   * the result. An implementation may send a ping first, as Fabric clients do, but Fabric servers
   * do not require one.
   *
   * @param link the ID of the new outbound link
   * @param endpoint a dialable endpoint
   */
  void dial(LinkId link, Endpoint endpoint);

  /**
   * Allows the link to deliver the given number of additional messages. A new link may not deliver
   * any messages until this method is called, and messages beyond the allowed number wait at the
   * sender. The call is ignored if the link is down. An implementation may apply a lower size limit
   * to the first message on a link, because the sender has not been authenticated yet.
   */
  void request(LinkId link, int messages);

  /**
   * Passes an envelope to the transport, which preserves the order of envelopes within a link. The
   * call is ignored if the link is down.
   *
   * @return whether more envelopes can be written immediately; if not, {@link
   *     CommListener#writable} is called later. The envelope is accepted either way
   */
  boolean write(LinkId link, Envelope envelope);

  /**
   * Returns the maximum size of a message that can be written. The default is 100 MiB, as in
   * Fabric.
   */
  default int maxMessageBytes() {
    return 100 * 1024 * 1024;
  }

  /**
   * Closes a link gracefully after everything written so far has been sent. The remote side sees a
   * normal end of stream.
   */
  void finish(LinkId link);

  /**
   * Closes a link immediately.
   *
   * @param reason the reason, which is sent to the remote side if the transport supports it
   */
  void abort(LinkId link, String reason);

  /**
   * Checks whether a node is listening at {@code endpoint}, without performing a handshake. {@link
   * CommListener#pinged} reports the result.
   *
   * @param token an identifier that is passed back with the result
   */
  void ping(long token, Endpoint endpoint);

  /**
   * Closes all links and stops listening. No events are reported after this method returns.
   * Subsequent calls have no effect.
   */
  @Override
  void close();
}
