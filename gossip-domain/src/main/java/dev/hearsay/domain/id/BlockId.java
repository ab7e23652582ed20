// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;

/**
 * An identifier for a block that is unique across channels.
 *
 * @param number the block number, unsigned
 */
@InternalApi
public record BlockId(long number, ChannelId channel) {}
