// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import java.util.function.Consumer;

/** Settings with one small limit. */
final class SmallLimits {

  private SmallLimits() {}

  static ChannelSettings channels(int max) {
    return with(limits -> limits.maxChannels = max);
  }

  static ChannelSettings stateInfos(int max) {
    return with(limits -> limits.maxStateInfos = max);
  }

  static ChannelSettings snapshots(int maxElements) {
    return with(limits -> limits.maxSnapshotElements = maxElements);
  }

  static ChannelSettings unknown(int max) {
    return with(limits -> limits.maxUnknownStateInfos = max);
  }

  static ChannelSettings with(Consumer<ChannelLimits.Builder> change) {
    return ChannelSettings.defaults().withLimits(ChannelLimits.defaults().with(change));
  }
}
