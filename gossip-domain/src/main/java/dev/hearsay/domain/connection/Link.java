// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.time.Progress;
import java.util.List;
import java.util.Optional;

/**
 * A single stream between this node and a peer.
 *
 * <p>Owned by the {@link LinkTable}. This class only holds state and makes no decisions.
 */
final class Link {

  /** The reason why a link exists. */
  sealed interface Purpose {

    /** The peer opened the link. */
    record Inbound() implements Purpose {}

    /** This node is opening the link. Two dials with equal purposes never run concurrently. */
    sealed interface Dial extends Purpose {
      /** Returns the endpoint to dial. */
      Endpoint endpoint();
    }

    /** A dial to exchange messages with a peer. */
    record Connect(PkiId peer, Endpoint endpoint) implements Dial {}

    /**
     * A dial to learn the identity of the peer at an endpoint. The link is closed after the
     * handshake.
     *
     * @param address the pinned address, which distinguishes dials to equal endpoints
     */
    record Identify(Endpoint endpoint, String address) implements Dial {}
  }

  /** The states of a link, in lifecycle order. */
  sealed interface State {

    /** The transport is establishing the link. */
    record Dialing() implements State {}

    /** The link is established, but the peer has not sent anything yet. */
    record AwaitingHandshake(LinkInfo info) implements State {}

    /**
     * The peer's handshake is being verified.
     *
     * @param first the handshake
     * @param trustVersion the value of the trust counter when verification began. This counter
     *     tracks changes to the set of trusted identities; see {@link Handshakes#invalidatePending}
     */
    record VerifyingHandshake(LinkInfo info, SignedMessage first, long trustVersion)
        implements State {}

    /** The peer has been accepted or rejected, but this node's handshake has not been sent yet. */
    record HandshakeDecided(LinkInfo info, HandshakeResult result) implements State {}

    /**
     * The link is in use.
     *
     * @param sinceNanos when the link opened, on the monotonic clock
     */
    record Open(ConnectionInfo connection, long sinceNanos) implements State {
      PkiId peerId() {
        return connection.peer().pkiId();
      }
    }

    /**
     * This node has finished sending on a previously open link, and is waiting for the peer to do
     * the same.
     *
     * @param reading whether the node still handles incoming messages
     */
    record Closing(ConnectionInfo connection, boolean reading) implements State {}

    /** The link is not in use and will never be used again. */
    record Discarded() implements State {}
  }

  private final LinkId id;
  private final Purpose purpose;
  private final ReceiveWindow receiveWindow;
  private final long acceptedBefore;
  private final Progress progress = new Progress();
  private State state = new State.Dialing();
  private boolean handshakeSent;
  private boolean down;
  private boolean writable = true;
  private boolean hasSentLargeMessage;
  private int unsentBytes;
  private List<BlockId> unsentBlocks = List.of();

  Link(LinkId id, Purpose purpose, ReceiveWindow receiveWindow, long acceptedBefore) {
    this.acceptedBefore = acceptedBefore;
    this.id = id;
    this.purpose = purpose;
    this.receiveWindow = receiveWindow;
  }

  LinkId id() {
    return id;
  }

  Purpose purpose() {
    return purpose;
  }

  /** Returns how many links this node had accepted when this link was created. */
  long acceptedBefore() {
    return acceptedBefore;
  }

  ReceiveWindow receiveWindow() {
    return receiveWindow;
  }

  /** Returns the progress of the large incoming messages. */
  Progress progress() {
    return progress;
  }

  /** Returns whether a large message has begun to travel in either direction. */
  boolean hasCarriedLargeMessage() {
    return hasSentLargeMessage || progress.hasStarted();
  }

  State state() {
    return state;
  }

  void setState(State next) {
    state = next;
  }

  boolean isOpen() {
    return state instanceof State.Open;
  }

  /** Returns whether incoming messages are handled. */
  boolean isReading() {
    return isOpen() || (state instanceof State.Closing closing && closing.reading());
  }

  /**
   * Returns the transport's information about the link while the handshake is in progress. Returns
   * empty at any other time.
   */
  Optional<LinkInfo> handshakeInfo() {
    return switch (state) {
      case State.AwaitingHandshake awaiting -> Optional.of(awaiting.info());
      case State.VerifyingHandshake verifying -> Optional.of(verifying.info());
      case State.HandshakeDecided decided -> Optional.of(decided.info());
      default -> Optional.empty();
    };
  }

  /**
   * Returns the dialed endpoint or the remote host. Until the peer's identity is known, rejection
   * reports refer to the peer by this address.
   */
  String address() {
    return purpose instanceof Purpose.Dial dial
        ? dial.endpoint().text()
        : handshakeInfo().map(LinkInfo::remoteHost).orElseGet(id::toString);
  }

  /** Returns whether this node's handshake has been sent. */
  boolean isHandshakeSent() {
    return handshakeSent;
  }

  void handshakeSent() {
    handshakeSent = true;
  }

  /** Returns whether the transport closed the link while the handshake was still being verified. */
  boolean isDown() {
    return down;
  }

  void down() {
    down = true;
  }

  /** Returns whether the transport can accept another message now. */
  boolean isWritable() {
    return writable;
  }

  void setWritable(boolean accepted) {
    writable = accepted;
    unsentBytes = 0;
    unsentBlocks = List.of();
  }

  /**
   * Records that the transport has accepted a message and will not accept another until most of the
   * first message has been sent.
   *
   * @param blocks the blocks in the message
   */
  void markSaturated(int bytes, List<BlockId> blocks) {
    writable = false;
    hasSentLargeMessage |= bytes > Progress.STEP_BYTES;
    unsentBytes = bytes;
    unsentBlocks = blocks;
  }

  /** Returns whether a block is part of the message that made the link unwritable. */
  boolean isSending(BlockId block) {
    return unsentBlocks.contains(block);
  }

  /**
   * Returns the size of the message that made the link unwritable, or 0 if the link is writable.
   */
  int unsentBytes() {
    return unsentBytes;
  }
}
