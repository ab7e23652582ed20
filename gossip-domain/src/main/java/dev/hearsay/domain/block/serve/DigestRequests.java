// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.serve;

import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.time.Now;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds the requests for {@linkplain BlockDigests digests} until a channel's ledger has the block
 * durably. The answer then comes from the ledger, and never from the blocks in memory. If too many
 * requests are held, the oldest one is dropped, and its writer asks again. Owned by the node loop.
 */
public final class DigestRequests {
  private static final int MAX_HELD = 1_000;

  private final StateTransferResponder responder;
  private final Map<Key, RangeReader.Request> held = BoundedCollections.map(MAX_HELD);

  private record Key(PkiId peer, long nonce, BlockId block) {}

  DigestRequests(StateTransferResponder responder) {
    this.responder = responder;
  }

  /** Holds a request until {@link #answerBelow} is called with a height above its block. */
  public void hold(ConnectionInfo from, long nonce, BlockId block) {
    var format = new RangeReader.Format(nonce, /* isPull= */ false, BlockEncoding.NONE);
    held.put(
        new Key(from.peer().pkiId(), nonce, block),
        new RangeReader.Request(
            from, block.channel(), format, List.of(block.number()), Collections.emptyMap()));
  }

  /** Answers the requests for the blocks below a ledger's height. */
  public void answerBelow(ChannelId channel, long height, Now now) {
    for (Key key : List.copyOf(held.keySet())) {
      if (key.block().channel().equals(channel)
          && BlockNumbers.isBelow(key.block().number(), height)) {
        RangeReader.Request request = Objects.requireNonNull(held.remove(key));
        responder.answer(request.from(), channel, now, () -> Optional.of(request));
      }
    }
  }

  /** Returns whether a writer is waiting for this node to store a block. */
  public boolean isAwaited(BlockId block) {
    return !isEmpty() && held.keySet().stream().anyMatch(key -> key.block().equals(block));
  }

  /** Returns whether no writer is waiting. */
  public boolean isEmpty() {
    return held.isEmpty();
  }
}
