// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;

/**
 * Consecutive block numbers, unsigned.
 *
 * @param from the lowest
 * @param to one more than the highest
 */
@InternalApi
public record BlockRange(long from, long to) {}
