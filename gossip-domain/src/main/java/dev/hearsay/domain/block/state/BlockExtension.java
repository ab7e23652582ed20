// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.state.PendingBlocks.Copy;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerificationResult;
import java.time.Duration;
import java.util.Optional;

/**
 * The seam at which additions to Fabric's block gossip attach to a channel. The default methods add
 * nothing, so you can skip every call to this interface when you read the basic protocol. {@code
 * HearsayBlockExtension} adds parts, compression, lazy push and notices.
 *
 * <p>An extension can move blocks in other ways, but it cannot deliver or forward them. Every block
 * from a peer passes the {@link BlockGate} and is verified. Confined to the node loop. Block
 * numbers are unsigned.
 */
public interface BlockExtension {

  /** An extension that does nothing, so blocks travel only by push, pull and state transfer. */
  BlockExtension NONE = new BlockExtension() {};

  // ---- the path of a block, in order

  /** Called when a peer has pushed a block, before the gate sees it. */
  default void pushArrived(long number, PkiId from, Now now) {}

  /**
   * Called when the gate has rejected a pushed block. Returns whether to forward the block anyway,
   * which the channel does only if it has verified an identical copy.
   */
  default boolean pushRejected(SignedMessage block, long number) {
    return false;
  }

  /** Called with the result of a copy's verification. */
  default void verified(Copy copy, VerificationResult<?> result, Now now) {}

  /**
   * Called when a new block has been stored and, if it came from a peer, passed to subscribers.
   *
   * @return the peer that has also pushed a pulled block, if the block should be forwarded for that
   *     reason
   */
  default Optional<PkiId> delivered(long number, BlockRoute route, Now now) {
    return Optional.empty();
  }

  /**
   * Called before a block is pushed to other peers.
   *
   * @param from the peer that sent the block, or {@link PkiId#NONE} if this node published it
   */
  default void forwarding(SignedMessage block, long number, PkiId from, Now now) {}

  /** Called at the end of a new block's path, whether or not the block was forwarded. */
  default void finished(long number, Now now) {}

  // ---- fetching missing blocks

  /** Returns how long the extension needs to fetch a missing block before pull takes over. */
  default Duration pullDelay() {
    return Duration.ZERO;
  }

  /** Called when a peer's copy has turned out to be invalid, so the block is missing again. */
  default void copyInvalid(long number, PkiId from, Now now) {}

  /** Called when blocks that were expected from a peer will not arrive. */
  default void responsesLost(PkiId peer, Now now) {}

  /** Tells the local peers that this node is waiting for a block from another organization. */
  default void sendNotice(long number, Now now) {}

  /** Tells the author of a notice that this node has a source of its own. */
  default void answerNotice(PkiId author, Now now) {}

  // ---- the format of blocks

  /** Returns the format in which this node accepts blocks, in addition to Fabric's. */
  default BlockEncoding acceptedEncoding() {
    return BlockEncoding.NONE;
  }

  /** Returns the nonce for a range request, which may tell the peer about that format. */
  default long newRangeNonce(Randomness randomness) {
    return randomness.nextLong();
  }

  /** Returns the format for the response to a range request. */
  default BlockEncoding encodingForRange(long nonce) {
    return BlockEncoding.NONE;
  }

  /** Returns the format for the blocks that a peer pulls, if the largest is worth encoding. */
  default BlockEncoding encodingForPull(PkiId peer, int largestBlockBytes) {
    return BlockEncoding.NONE;
  }

  // ---- other ways of moving blocks

  /** Returns the extension's own way of sending and receiving blocks, which never changes. */
  default BlockCarrier carrier() {
    return BlockCarrier.NONE;
  }

  /** Handles a pull message if it belongs to the extension, and returns whether it does. */
  default boolean receive(ReceivedMessage message, Now now) {
    return false;
  }

  /** Handles a timer that the extension has set. */
  default void timer(BlockTimer.OfExtension timer, Now now) {}
}
