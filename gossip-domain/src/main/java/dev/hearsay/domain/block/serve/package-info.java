// SPDX-License-Identifier: Apache-2.0

/**
 * Answers other peers' requests for blocks. Each channel has a {@code BlockServer}, which passes
 * requests to the node's {@code StateTransferResponder}. The responder queues them for the {@code
 * RangeReader}, which reads and encodes blocks outside the node loop.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.block.serve;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
