// SPDX-License-Identifier: Apache-2.0

/**
 * Attaches Hearsay's additions to a channel's block gossip: {@link dev.hearsay.domain.parts},
 * {@link dev.hearsay.domain.compression}, {@link dev.hearsay.domain.lazypush} and {@code
 * SourceNotices}. Channel state and the block packages know only the {@code BlockExtension}
 * interface.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.extension;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
