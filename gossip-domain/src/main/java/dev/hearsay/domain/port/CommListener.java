// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;

/**
 * A listener for transport events. It is called on the transport's threads, so an implementation
 * should only queue the event and return.
 *
 * <p>Calls for the same link never overlap. The first call for a link is {@link #linkUp}, unless
 * the link is outbound and never comes up. The last call is {@link #linkDown}, which occurs exactly
 * once.
 *
 * <p>To wrap a listener, extend {@link ForwardingCommListener}.
 */
public interface CommListener {

  /**
   * Reports that a link is open in both directions. The link delivers nothing until {@link
   * Comm#request} is called.
   */
  void linkUp(LinkId link, LinkInfo info);

  /**
   * Reports that an envelope has arrived. The envelope counts toward the number of messages allowed
   * by {@link Comm#request}.
   */
  void received(LinkId link, Envelope envelope);

  /**
   * Reports that more bytes of a large message have arrived. The node then knows that the sender is
   * alive, although its heartbeats and responses are waiting behind the message. Without these
   * reports, the node closes a link on which one message takes longer than the peer expiration
   * timeout.
   *
   * <p>A transport should call this method after about every 80 KiB of a message, and must not call
   * it for a message of less than 64 KiB.
   *
   * @param bytes the number of the message's bytes that have arrived since the previous report
   */
  void receiving(LinkId link, int bytes);

  /** Reports that the link is writable again after {@link Comm#write} returned false. */
  void writable(LinkId link);

  /**
   * Reports that a link is about to go down because of TLS. A transport need not report this. It
   * makes the diagnoses of {@code hearsay doctor} more precise.
   */
  void tlsFailed(LinkId link, TlsFailure cause);

  /**
   * Reports that a link has closed or a dial has failed.
   *
   * @param cause why the link went down
   * @param detail a one-line description for the log
   */
  void linkDown(LinkId link, LinkEnd cause, String detail);

  /**
   * Reports the result of a ping.
   *
   * @param answered whether a node is listening at the endpoint
   * @param detail a one-line description of the failure for the log; empty if the ping was answered
   */
  void pinged(long token, boolean answered, String detail);

  /**
   * Reports that a connection or request was rejected before a link was established. Any remote
   * host can trigger this as often as it likes, so an implementation must rate-limit its logging.
   *
   * @param reason the kind of rejection
   * @param remoteHost the remote socket address without its port
   * @param detail a one-line description for the log; empty if the reason is self-explanatory
   */
  void refused(Rejection reason, String remoteHost, String detail);

  /**
   * Reports that the transport cannot accept connections, and will try again. An implementation
   * must rate-limit its logging.
   *
   * @param detail a one-line description for the log
   */
  void acceptFailed(String detail);

  /**
   * Reports that a Fabric client application called the Deliver service, which a node does not
   * offer. Only a transport that Fabric clients can connect to needs to report this. As with {@link
   * #refused}, an implementation must rate-limit its logging.
   *
   * @param remoteHost the remote socket address without its port
   */
  void deliverCalled(String remoteHost);
}
