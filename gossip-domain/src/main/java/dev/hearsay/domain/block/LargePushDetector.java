// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Delays the fetching of a new block while peers push large blocks whole, as Fabric peers do.
 *
 * <p>The news of such a block travels in milliseconds, but the block takes seconds for each hop,
 * and a transport does not report a partly received message. So a node measures how long pushes
 * arrive after it would have fetched the block, and waits that long. It does not wait while pushed
 * blocks are small.
 */
final class LargePushDetector {

  /** A push is expected only for blocks this close to the newest delivered block. */
  private static final int REACH = 32;

  private static final int REMEMBERED = 1_024;

  private final DeliveredBlocks delivered;
  private final BlockSizeEstimate size = new BlockSizeEstimate();
  private final TransferTimeEstimate delay = new TransferTimeEstimate();
  private final Map<Long, Long> awaitedSinceNanos = BoundedCollections.map(REMEMBERED);
  private final Set<Long> measured = BoundedCollections.set(REMEMBERED);

  LargePushDetector(DeliveredBlocks delivered) {
    this.delivered = delivered;
  }

  /** Whether a push may still bring a missing block. The first call for a block starts its wait. */
  boolean await(long number, Now now) {
    if (!isBelow(number - delivered.proven() + REACH, 2 * REACH)) {
      return false;
    }
    long since = awaitedSinceNanos.computeIfAbsent(number, first -> now.elapsedNanos());
    return !now.hasPassed(delay.timeoutFor(size.bytes()), since);
  }

  /** A block was delivered, by any route. If no large ones are pushed any more, the wait fades. */
  void delivered() {
    size.add(0);
  }

  /** A peer has pushed a valid block. Its first push counts even if it was fetched before. */
  void pushed(long number, int bytes, Now now) {
    if (bytes >= SlowLink.LARGE_BYTES && measured.add(number)) {
      Long since = awaitedSinceNanos.get(number);
      size.add(bytes);
      delay.learn(bytes, since == null ? Duration.ZERO : now.since(since));
    }
  }
}
