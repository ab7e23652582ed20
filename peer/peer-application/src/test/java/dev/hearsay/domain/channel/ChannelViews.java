// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.config.ChannelConfig;
import java.util.List;

/** Gives this module's tests access to the constructor of {@link ChannelView}. */
public final class ChannelViews {
  private ChannelViews() {}

  public static ChannelView of(
      ChannelConfig config, long height, long provenHeight, List<ChannelPeer> peers) {
    return new ChannelView(config, /* left= */ false, height, provenHeight, 0, null, peers);
  }
}
