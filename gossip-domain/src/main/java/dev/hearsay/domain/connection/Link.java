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
import java.util.List;
import java.util.Optional;

/**
 * One stream between this node and a peer.
 *
 * <p>Owned by the {@link LinkTable}. Holds state and decides nothing.
 */
final class Link {

  /** Why a link exists. */
  sealed interface Purpose {

    /** The peer opened it. */
    record Inbound() implements Purpose {}

    /** This node opens it. Two dials with equal purposes never run at the same time. */
    sealed interface Dial extends Purpose {
      /** Where to. */
      Endpoint endpoint();
    }

    /** To exchange messages with a peer. */
    record Connect(PkiId peer, Endpoint endpoint) implements Dial {}

    /** To learn the identity of the peer at an endpoint; closed after the handshake. */
    record Identify(Endpoint endpoint) implements Dial {}
  }

  /** The states of a link, in order. */
  sealed interface State {

    /** The transport is establishing it. */
    record Dialling() implements State {}

    /** Established; the peer has sent nothing yet. */
    record AwaitingHandshake(LinkInfo info) implements State {}

    /**
     * The peer's handshake is being verified.
     *
     * @param first the handshake
     * @param trustVersion see {@link Handshakes#invalidatePending}
     */
    record VerifyingHandshake(LinkInfo info, SignedMessage first, long trustVersion)
        implements State {}

    /** The peer is accepted or rejected, but this node's own handshake is not sent yet. */
    record HandshakeDecided(LinkInfo info, HandshakeResult result) implements State {}

    /**
     * In use.
     *
     * @param sinceNanos on the elapsed clock
     */
    record Open(ConnectionInfo connection, long sinceNanos) implements State {
      PkiId peerId() {
        return connection.peer().pkiId();
      }
    }

    /**
     * Was in use; this node has finished sending and waits for the peer to do so.
     *
     * @param reading whether messages that still arrive are handled
     */
    record Closing(ConnectionInfo connection, boolean reading) implements State {}

    /** Not in use, and never to be used again. */
    record Discarded() implements State {}
  }

  private final LinkId id;
  private final Purpose purpose;
  private final ReceiveWindow receiveWindow;
  private State state = new State.Dialling();
  private boolean handshakeSent;
  private boolean down;
  private boolean writable = true;
  private int unsentBytes;
  private List<BlockId> unsentBlocks = List.of();

  Link(LinkId id, Purpose purpose, ReceiveWindow receiveWindow) {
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

  ReceiveWindow receiveWindow() {
    return receiveWindow;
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

  /** Whether messages that arrive are handled. */
  boolean isReading() {
    return isOpen() || (state instanceof State.Closing closing && closing.reading());
  }

  /** What the transport knows of the link; empty before and after the handshake. */
  Optional<LinkInfo> handshakeInfo() {
    return switch (state) {
      case State.AwaitingHandshake awaiting -> Optional.of(awaiting.info());
      case State.VerifyingHandshake verifying -> Optional.of(verifying.info());
      case State.HandshakeDecided decided -> Optional.of(decided.info());
      default -> Optional.empty();
    };
  }

  /** Names the peer in rejections before its identity is known: dialled endpoint or remote host. */
  String address() {
    return purpose instanceof Purpose.Dial dial
        ? dial.endpoint().text()
        : handshakeInfo().map(LinkInfo::remoteHost).orElseGet(id::toString);
  }

  /** Whether this node's own handshake is sent. */
  boolean isHandshakeSent() {
    return handshakeSent;
  }

  void handshakeSent() {
    handshakeSent = true;
  }

  /** Whether the transport has closed the link while its handshake is still being verified. */
  boolean isDown() {
    return down;
  }

  void down() {
    down = true;
  }

  /** Whether the transport accepts the next message now. */
  boolean isWritable() {
    return writable;
  }

  void setWritable(boolean accepted) {
    writable = accepted;
    unsentBytes = 0;
    unsentBlocks = List.of();
  }

  /**
   * The transport has taken a message and accepts no other until most of it is sent.
   *
   * @param blocks the blocks in the message
   */
  void filledBy(int bytes, List<BlockId> blocks) {
    writable = false;
    unsentBytes = bytes;
    unsentBlocks = blocks;
  }

  /** Whether a block is in the message for which the link is not writable. */
  boolean isSending(BlockId block) {
    return unsentBlocks.contains(block);
  }

  /** The size of the message for which the link is not writable; 0 if it is. */
  int unsentBytes() {
    return unsentBytes;
  }
}
