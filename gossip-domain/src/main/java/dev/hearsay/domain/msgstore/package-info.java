// SPDX-License-Identifier: Apache-2.0

/**
 * Bounded, expiring message stores, indexed by message identity (dissemination §5).
 *
 * <p>{@link dev.hearsay.domain.msgstore.MessageStore} keeps the newest message for each key. {@link
 * dev.hearsay.domain.msgstore.BlockWindow} keeps a channel's newest blocks. {@link
 * dev.hearsay.domain.msgstore.FairShares} divides limited capacity among its users by refusing new
 * entries, and {@link dev.hearsay.domain.msgstore.MemoryBudget} does so by evicting entries.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
