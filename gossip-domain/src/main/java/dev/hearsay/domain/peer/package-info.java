// SPDX-License-Identifier: Apache-2.0

/**
 * The rules of a peer, which is a node that keeps ledgers: fetching blocks from orderers, leader
 * election, configuration updates and private data. They are as pure as the rest of the domain, but
 * the gossip protocol does not depend on them.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.peer;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
