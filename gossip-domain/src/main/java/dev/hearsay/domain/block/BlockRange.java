// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

/**
 * A range of consecutive, unsigned block numbers.
 *
 * @param from the first number, inclusive
 * @param to the end of the range, exclusive
 */
public record BlockRange(long from, long to) {}
