// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import java.util.Map;

/**
 * Remembers the latest blocks that were rejected for their size, so that they are not downloaded
 * again. Such a block cannot be verified, so its size is only the sender's claim. The block is
 * therefore still requested from other peers.
 */
public final class OversizedBlocks {

  private static final int REMEMBERED = 1_024;

  private record PeerBlock(PkiId peer, long number) {}

  private final ChannelId channel;
  private final int maxBlockBytes;
  private final Map<PeerBlock, Integer> sizes = BoundedCollections.map(REMEMBERED);

  public OversizedBlocks(ChannelId channel, int maxBlockBytes) {
    this.channel = channel;
    this.maxBlockBytes = maxBlockBytes;
  }

  /** Returns whether a peer's copy of a block exceeds the limit, and remembers it if it does. */
  public boolean rejects(PkiId peer, long number, int bytes) {
    if (bytes > maxBlockBytes) {
      sizes.put(new PeerBlock(peer, number), bytes);
    }
    return bytes > maxBlockBytes;
  }

  /** Returns whether the peer's copy of the block is known to exceed the limit. */
  public boolean contains(PkiId peer, long number) {
    return sizes.containsKey(new PeerBlock(peer, number));
  }

  public boolean isEmpty() {
    return sizes.isEmpty();
  }

  /** Returns the cause and the fix for a copy that this class {@linkplain #contains contains}. */
  public String explain(PkiId peer, long number) {
    return ("block %s of channel %s has %s bytes, but the limit is %s, which is the lower of 10%%"
            + " of the heap and maxBlockBytes; increase the heap or maxBlockBytes")
        .formatted(
            Long.toUnsignedString(number),
            channel,
            sizes.get(new PeerBlock(peer, number)),
            maxBlockBytes);
  }
}
