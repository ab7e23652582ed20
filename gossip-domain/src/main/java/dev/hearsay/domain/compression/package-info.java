// SPDX-License-Identifier: Apache-2.0
/**
 * Compresses blocks for other Hearsay nodes. The transactions in a block repeat the same
 * certificates, so a typical block shrinks to about a seventh of its size.
 *
 * <p>A compressed block looks like any other block until it is verified. Queues, requests and parts
 * therefore work the same way for both, and ledgers and subscribers never see a compressed block.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.compression;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
