// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import java.util.List;
import java.util.Optional;

/**
 * A transport that carries streams of envelopes to and from other nodes.
 *
 * <p>The transport knows nothing about peers, handshakes or messages. Every method returns
 * immediately and never throws because of a network error. Results are reported to the {@link
 * CommListener} passed to {@link #start}. All methods except {@link #start} and {@link #close()}
 * are called from a single thread, the node loop.
 *
 * <p>Links are symmetric and independent. The rules for messages, including the size limit, apply
 * in both directions, and a link that is not being read does not delay other links. Two nodes that
 * dial each other simultaneously get two links. Calls for a link that is down or unknown are
 * ignored.
 *
 * <p>A transport that uses TLS must verify that a server's certificate was issued by a CA in its
 * {@link TlsTrust}, is within its validity period, and is valid for the dialed host. It presents
 * the node's client certificate when it dials and the server certificate when it accepts, and
 * reports the hashes of both in {@link LinkInfo}. It must ask clients for a certificate, but it
 * does not have to verify who issued that certificate, because the gossip handshake binds the
 * certificate's hash to a verified identity. A transport may reject clients whose CA is not
 * trusted.
 *
 * <p>To wrap a transport, extend {@link ForwardingComm}.
 *
 * <p>Not promised: delivery; ordering across links; a timeout for dials; that a written envelope is
 * ever sent; that the remote side notices when a link closes while the network is failing.
 */
public interface Comm extends AutoCloseable {

  /**
   * Starts accepting links and reporting events to {@code listener}.
   *
   * @throws CommException if the transport cannot start, for example because the port is in use;
   *     the message is one line that includes the address
   */
  void start(CommListener listener);

  /**
   * Opens an outbound link. {@link CommListener#linkUp} or {@link CommListener#linkDown} reports
   * the result. An implementation may send a ping first, as Fabric clients do, but Fabric servers
   * do not require one. If the endpoint is malformed or no node is listening there, the link goes
   * down with {@link LinkEnd#DIAL_FAILED}.
   *
   * @param link the ID of the new outbound link
   * @param endpoint a dialable endpoint
   * @throws IllegalArgumentException if {@code link} is an inbound ID or is already in use; the
   *     message includes the ID
   */
  void dial(LinkId link, Endpoint endpoint);

  /**
   * Allows the link to deliver the given number of additional messages. A new link may not deliver
   * any messages until this method is called, and messages beyond the allowed number wait at the
   * sender. The call is ignored if the link is down. An implementation may apply a lower size limit
   * to the first message on a link, because the sender has not been authenticated yet.
   *
   * <p>Only messages need this credit. The end of a link must be reported even if nothing has been
   * requested. Unrequested messages can delay the report in only two cases: they do so if the
   * remote side has {@linkplain #finish finished} the link, and they may do so if the accepting
   * side has aborted it.
   */
  void request(LinkId link, int messages);

  /**
   * Passes an envelope to the transport, which delivers the envelopes of a link unchanged and in
   * order. The transport must return false before it has queued an unlimited amount of data.
   *
   * @return whether more envelopes can be written immediately. On an open link, the envelope is
   *     accepted either way, and a result of false is followed by one call to {@link
   *     CommListener#writable} when there is room again. If the link is down, the envelope is
   *     dropped and the result is false
   */
  boolean write(LinkId link, Envelope envelope);

  /**
   * Returns the maximum size of a message that can be written; Fabric's is 100 MiB. If a message
   * exceeds the receiver's limit, only its link is closed, and the receiver reports {@link
   * LinkEnd#OVERSIZED}.
   */
  int maxMessageBytes();

  /**
   * Returns the part of the transport that looks up names, or empty if it has none. Without a
   * resolver, a bootstrap name that several peers share is treated as one peer, so separate groups
   * take longer to merge.
   */
  Optional<Resolver> resolver();

  /**
   * Closes a link gracefully after everything written so far has been sent. Either side can finish
   * a link. The local side reports {@link LinkEnd#CLOSED_HERE}. The remote side reports {@link
   * LinkEnd#COMPLETED} after it has requested and received all envelopes.
   *
   * <p>A stopping node calls {@link #close()} as soon as its finished links are down. A transport
   * should therefore delay its local report for as long as closing would lose an envelope.
   */
  void finish(LinkId link);

  /**
   * Closes a link immediately, even if it is still being dialed. The local side reports {@link
   * LinkEnd#CLOSED_HERE}, and the remote side reports {@link LinkEnd#FAILED}.
   *
   * @param reason the reason, which can have any length; the transport truncates it if necessary.
   *     When the accepting side aborts, the dialing side must report at least the beginning of the
   *     reason in its detail. In the other direction, the reason is sent if the transport supports
   *     it
   */
  void abort(LinkId link, String reason);

  /**
   * Checks whether a node is listening at {@code endpoint}, without performing a handshake. {@link
   * CommListener#pinged} reports the result. The remote node's listener is not told about the ping.
   *
   * @param token an identifier that is passed back with the result
   */
  void ping(long token, Endpoint endpoint);

  /**
   * Closes all links and stops listening. The remote sides report {@link LinkEnd#FAILED}. When this
   * method returns, the port is free for another transport, and no more events are reported.
   * Subsequent calls to this method, {@link #dial} and {@link #ping} have no effect.
   */
  @Override
  void close();

  /**
   * Lists the addresses of a name, each of which the transport can {@linkplain Endpoint#pinnedTo
   * dial}.
   */
  @FunctionalInterface
  interface Resolver {

    /** The offload lane on which a name is looked up. */
    @InternalApi
    record Lookup(Endpoint name) implements Offload.BlockingLane {}

    /**
     * Returns the addresses of a dialable endpoint's host, or an empty list if they are unknown,
     * for example because a proxy resolves the name. Called outside the node loop, and may block.
     */
    List<String> addressesOf(Endpoint name);
  }
}
