// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.block.state.BlockExtension;

/** Creates the {@link BlockExtension} for each channel that a node joins. */
@InternalApi
@FunctionalInterface
public interface BlockExtensionFactory {

  /** Returns the extension for one channel. It must not call the host before it gets an input. */
  BlockExtension attachTo(ChannelBlocks.Host host, ChannelSession session);
}
