// SPDX-License-Identifier: Apache-2.0

/**
 * Joining and leaving channels while a node runs. Start with {@link
 * dev.hearsay.peer.participation.ChannelParticipation}.
 */
@InternalApi
@NullMarked
package dev.hearsay.peer.participation;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
