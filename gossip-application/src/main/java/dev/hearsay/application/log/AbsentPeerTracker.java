// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks which peers are offline in a channel only because they were declared dead. This avoids
 * logging a member's death and return again for every channel. The tracker's size is bounded by the
 * number of known members in the node's channels. Thread-safe.
 */
final class AbsentPeerTracker {
  private final Set<PkiId> dead = new HashSet<>();
  private final Set<ChannelPeer> offline = new HashSet<>();

  private record ChannelPeer(ChannelId channel, PkiId peer) {}

  synchronized void died(PkiId member) {
    dead.add(member);
  }

  synchronized void returned(PkiId member) {
    dead.remove(member);
  }

  synchronized void forgot(PkiId member) {
    dead.remove(member);
    offline.removeIf(absent -> absent.peer().equals(member));
  }

  synchronized void left(ChannelId channel) {
    offline.removeIf(absent -> absent.channel().equals(channel));
  }

  /**
   * Records that a peer went offline in a channel, and returns whether this is because it was
   * declared dead.
   */
  synchronized boolean explainsOffline(ChannelId channel, PkiId peer) {
    return dead.contains(peer) && offline.add(new ChannelPeer(channel, peer));
  }

  /**
   * Records that a peer came online in a channel, and returns whether this is because it is alive
   * again.
   */
  synchronized boolean explainsOnline(ChannelId channel, PkiId peer) {
    return offline.remove(new ChannelPeer(channel, peer));
  }
}
