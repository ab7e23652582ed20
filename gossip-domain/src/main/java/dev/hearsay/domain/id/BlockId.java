// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

/**
 * Identifies a block among those of all channels.
 *
 * @param number unsigned
 */
public record BlockId(long number, ChannelId channel) {}
