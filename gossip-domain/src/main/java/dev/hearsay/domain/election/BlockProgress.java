// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import dev.hearsay.domain.InternalApi;

/**
 * How the blocks of a channel reach this node.
 *
 * @param height of its ledger, unsigned
 * @param newest the greatest height that it or a peer has, unsigned
 * @param pushed how many blocks it has got because a peer pushed them
 */
@InternalApi
public record BlockProgress(long height, long newest, long pushed) {}
