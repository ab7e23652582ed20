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
import java.util.List;

/**
 * The interface for sending messages to other nodes. Every method returns immediately, and none
 * guarantees delivery.
 *
 * <p>Discovery, pull and channels depend only on this interface, not on its implementation, {@code
 * GossipMessenger}.
 */
@InternalApi
public interface Messenger {

  /**
   * Pushes a message to a few peers selected by the routing rules.
   *
   * @param from the peer that the message came from, which is excluded from the recipients; {@link
   *     PkiId#NONE} if the message originated on this node
   */
  void gossip(SignedMessage message, PkiId from, Now now);

  /** Pushes the blocks that {@link #gossip} has queued, without waiting for a larger batch. */
  void pushQueuedBlocks(Now now);

  /** Sends an unsigned message to one peer, dialing it if necessary. */
  void send(PeerAddress target, GossipMessage message, Now now);

  /** Sends an already encoded message to one peer, dialing it if necessary. */
  void send(PeerAddress target, SignedMessage encoded, Now now);

  /** Sends an unsigned response on the link that the request arrived on. */
  void respond(ConnectionInfo to, GossipMessage message, Now now);

  /** Sends an already encoded response on the link that the request arrived on. */
  void respond(ConnectionInfo to, SignedMessage encoded, Now now);

  /** Returns whether there is an open link to a peer. */
  boolean isConnected(PkiId peer);

  /** Returns whether a peer's block queue is less than half full. */
  boolean hasRoomForBlocks(PkiId peer);

  /**
   * Returns whether a block is already on its way from this node to a peer, in which case another
   * copy would only add to congestion. A block is on its way if it is queued for the peer or is
   * being written to the peer. It is also considered to be on its way if this node's uplink is
   * congested and the block is queued for another member that will forward it.
   */
  boolean isSending(PkiId peer, BlockId block);

  /**
   * Returns the transfers of large messages to this node, including those that have stalled or
   * ended on a link that is still open.
   */
  List<Transfer> transfers();

  /**
   * Checks whether any peer is listening at an endpoint. The result is reported to {@link
   * ConnectionListener#probed}.
   */
  void probe(Endpoint endpoint, Now now);

  /**
   * Determines which peer is listening at an endpoint. The result is reported to {@link
   * ConnectionListener#identified} or {@link ConnectionListener#identifyFailed}.
   */
  void identify(Endpoint endpoint, Now now);

  /** Closes the links to a peer, if there are any. */
  void disconnect(PkiId peer, String reason, Now now);
}
