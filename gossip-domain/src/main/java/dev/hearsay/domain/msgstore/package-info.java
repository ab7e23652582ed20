// SPDX-License-Identifier: Apache-2.0

/**
 * Stores of messages: bounded, expiring, indexed by what identifies a message (dissemination §5).
 *
 * <p>{@link dev.hearsay.domain.msgstore.MessageStore} keeps the newest message for each key; {@link
 * dev.hearsay.domain.msgstore.BlockWindow} keeps the newest blocks of a channel; {@link
 * dev.hearsay.domain.msgstore.FairShares} divides limited room among those who use it.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
