// SPDX-License-Identifier: Apache-2.0

/**
 * Verifies a channel's blocks, delivers each block once, and forwards pushed blocks. {@code
 * ChannelBlocks} is the entry point, and owns the channel's components in the other block packages.
 * {@code AcceptedBlocks} records the blocks that have passed, and {@code HashChain} detects forks.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.block.accept;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
