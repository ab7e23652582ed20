// SPDX-License-Identifier: Apache-2.0

/**
 * Commits a followed channel's blocks to the application's {@link
 * dev.hearsay.domain.port.ChannelStore}. {@link dev.hearsay.application.store.StoreTarget} is the
 * target of the channel's follower, and {@link dev.hearsay.application.store.StoreConfigurations}
 * tracks the configuration that governs the next block. Neither has a thread or a lock.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.store;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
