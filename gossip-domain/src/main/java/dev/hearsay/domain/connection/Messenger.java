// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;

/**
 * Sends messages to other nodes. All calls return at once, and none promises delivery.
 *
 * <p>Discovery, pull and channels see this interface only; {@code GossipMessenger} implements it.
 */
@InternalApi
public interface Messenger {

  /**
   * Pushes a message to a few peers, which the routing rules select.
   *
   * @param from who brought the message, and does not get it back; {@link PkiId#NONE} for an own
   *     one
   */
  void gossip(SignedMessage message, PkiId from, Now now);

  /** Sends an unsigned message to one peer, dialling it if necessary. */
  void send(PeerAddress target, GossipMessage message, Now now);

  /** Sends a message that is encoded already to one peer, dialing it if necessary. */
  void send(PeerAddress target, SignedMessage encoded, Now now);

  /** Sends an unsigned response on the link on which the request came. */
  void respond(ConnectionInfo to, GossipMessage message, Now now);

  /** Sends a response that is encoded already on the link on which the request came. */
  void respond(ConnectionInfo to, SignedMessage encoded, Now now);

  /** Whether the queue of blocks for a peer is less than half full. */
  boolean hasRoomForBlocks(PkiId peer);

  /**
   * Whether a block is on its way from this node to a peer, so that another copy would only add to
   * congestion: it is queued for the peer or being written to it, or it waits on a congested uplink
   * for a member that will forward it.
   */
  boolean isSending(PkiId peer, BlockId block);

  /**
   * Asks whether anybody serves at an endpoint. The answer is {@link ConnectionListener#probed}.
   */
  void probe(Endpoint endpoint, Now now);

  /**
   * Asks who serves at an endpoint. The answer is {@link ConnectionListener#identified} or {@link
   * ConnectionListener#identifyFailed}.
   */
  void identify(Endpoint endpoint, Now now);

  /** Closes the links to a peer, if there are any. */
  void disconnect(PkiId peer, String reason, Now now);
}
