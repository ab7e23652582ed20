// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The blocks that are being verified.
 *
 * <p>Different copies with the same block number are verified concurrently, because one of them may
 * be forged. Identical copies are verified only once. There are limits on the count of distinct
 * block numbers, on the copies per number, and on the total size.
 *
 * <p>A peer cannot exhaust the verification capacity by pushing forged blocks. For each block
 * number, only one copy pushed by a given peer can be pending. Each peer is also limited to its
 * fair share of the capacity. Requested blocks can use any capacity that remains.
 */
public final class PendingBlocks {

  /**
   * One copy of a block.
   *
   * @param number the unsigned block number that the copy claims to have
   * @param size the size of the message, or its declared size if the block is encoded
   * @param weight the memory used by the decoded message, which is retained during verification
   * @param from the peer that sent the copy
   * @param route whether the copy was pushed or requested
   * @param isAssembled whether the {@link BlockExtension} put the copy together, in which case
   *     {@code from} is the peer that distributed it
   */
  public record Copy(
      long number,
      Envelope envelope,
      int size,
      int weight,
      PkiId from,
      BlockRoute route,
      boolean isAssembled) {

    /** Describes a data message, which may be in the given encoding. */
    public static Copy of(
        SignedMessage block,
        BlockEncoding encoding,
        PkiId from,
        BlockRoute route,
        boolean isAssembled) {
      Content.Payload payload = BlockMessages.payloadOf(block);
      int size = Math.max(block.envelope().weight(), encoding.decodedBytes(payload));
      int weight = encoding.weightOf(block);
      return new Copy(payload.number(), block.envelope(), size, weight, from, route, isAssembled);
    }

    public boolean isPushed() {
      return route == BlockRoute.PUSHED;
    }

    boolean isPushedBy(PkiId peer) {
      return isPushed() && from.equals(peer);
    }

    /**
     * Returns the peer whose share of the verification capacity this copy counts against. Requested
     * blocks do not count against any peer's share.
     */
    PkiId owner() {
      return isPushed() ? from : PkiId.NONE;
    }
  }

  private record Copies(long firstNanos, List<Copy> copies) {
    static final Copies NONE = new Copies(0, List.of());

    boolean holds(Envelope bytes) {
      return copies.stream().anyMatch(copy -> copy.envelope().equals(bytes));
    }

    boolean hasPushFrom(PkiId peer) {
      return copies.stream().anyMatch(copy -> copy.isPushedBy(peer));
    }
  }

  private final BlockSettings.Checks limits;
  private final Map<Long, Copies> byNumber = new HashMap<>();
  private final FairShares<PkiId> shares;

  public PendingBlocks(BlockSettings.Checks limits) {
    this.limits = limits;
    this.shares = new FairShares<>(limits.maxNumbers(), limits.maxBytes());
  }

  public boolean contains(long number) {
    return byNumber.containsKey(number);
  }

  /** Returns whether a copy that this node has requested or assembled is being verified. */
  public boolean containsExpected(long number) {
    return byNumber.getOrDefault(number, Copies.NONE).copies().stream()
        .anyMatch(copy -> !copy.isPushed() || copy.isAssembled());
  }

  /** Returns whether a peer has pushed enough blocks to keep verification busy for a while. */
  public boolean isBusyWith(PkiId peer) {
    return shares.bytesOf(peer) > limits.maxBytes() / 8;
  }

  /** Returns the lowest pending block number above the given number. */
  public Optional<Long> firstAbove(long number) {
    return byNumber.keySet().stream()
        .filter(other -> isBelow(number, other))
        .min(BlockNumbers.ORDER);
  }

  /** Adds a copy that is about to be verified, or returns the reason why it must be rejected. */
  Optional<Rejection> admit(Copy copy, Now now) {
    Copies known = byNumber.getOrDefault(copy.number(), Copies.NONE);
    if (known.holds(copy.envelope())) {
      return Optional.of(Rejection.KNOWN_BLOCK);
    }
    if (!hasRoom(known, copy) || (copy.isPushed() && !isWithinShare(known, copy))) {
      return Optional.of(Rejection.OVERLOADED);
    }
    byNumber
        .computeIfAbsent(copy.number(), n -> new Copies(now.elapsedNanos(), new ArrayList<>(1)))
        .copies()
        .add(copy);
    shares.add(copy.owner(), copy.weight());
    return Optional.empty();
  }

  private boolean hasRoom(Copies known, Copy copy) {
    int copies = known.copies().size();
    long bytes = shares.bytes();
    return copies < limits.maxCopies()
        && (copies > 0 || byNumber.size() < limits.maxNumbers())
        && (bytes == 0 || bytes + copy.weight() <= limits.maxBytes());
  }

  private boolean isWithinShare(Copies known, Copy copy) {
    return !known.hasPushFrom(copy.from()) && shares.permits(copy.from(), 1, copy.weight());
  }

  /**
   * Removes a copy whose verification has finished.
   *
   * @return the time since the first copy with this block number arrived
   * @throws IllegalStateException if the copy was not being verified
   */
  public Duration complete(Copy copy, Now now) {
    Copies known = byNumber.get(copy.number());
    if (known == null || !known.copies().remove(copy)) {
      throw new IllegalStateException("not being verified: " + copy);
    }
    shares.remove(copy.owner(), copy.weight());
    if (known.copies().isEmpty()) {
      byNumber.remove(copy.number());
    }
    return now.since(known.firstNanos());
  }
}
