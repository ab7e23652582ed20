// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tells each channel's candidate when its leader is declared dead. Owned by the node loop. */
final class WatchedLeaders {

  private record Watch(long ticket, ChannelId channel, PkiId leader) {}

  private final MembershipView members;
  private final OutputBuffer outputs;
  private final Map<ChannelId, Watch> watches = new LinkedHashMap<>();

  WatchedLeaders(MembershipView members, OutputBuffer outputs) {
    this.members = members;
    this.outputs = outputs;
  }

  void watch(long ticket, ChannelId channel, PkiId leader) {
    release(channel);
    watches.put(channel, new Watch(ticket, channel, leader));
    releaseDead();
  }

  void releaseDead() {
    for (Watch watch : List.copyOf(watches.values())) {
      if (members.roster().stream().noneMatch(member -> member.pkiId().equals(watch.leader()))) {
        release(watch.channel());
      }
    }
  }

  void release(ChannelId channel) {
    Watch watch = watches.remove(channel);
    if (watch != null) {
      outputs.reply(watch.ticket(), new Reply.Done());
    }
  }
}
