// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;

/**
 * Identifies a block among those of all channels.
 *
 * @param number unsigned
 */
@InternalApi
public record BlockId(long number, ChannelId channel) {}
