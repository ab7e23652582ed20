// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What gossip knows about a block that a channel waits for.
 *
 * @param arrival how far gossip has come with the block
 * @param reason see {@link #rejection}
 * @param isDenied whether peers claim the block, and each has confirmed that it lacks the block.
 *     Silence is not a denial
 * @param standbys the local organization's other peers in the channel that would stand in too
 */
@InternalApi
public record BlockSupply(
    Arrival arrival, @Nullable Rejection reason, boolean isDenied, List<PkiId> standbys) {

  /** See {@link dev.hearsay.domain.block.state.BlockGate#latestRejectionOf}. */
  public Optional<Rejection> rejection() {
    return Optional.ofNullable(reason);
  }
}
