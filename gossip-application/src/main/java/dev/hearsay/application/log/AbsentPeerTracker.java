// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.HashSet;
import java.util.Set;

/**
 * Knows which peers are missing in a channel only because they are dead, so that the log does not
 * repeat the death and the return of a member for each channel. Has no more entries than the node
 * knows members in its channels. Thread-safe.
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

  /** A peer is offline in a channel. Returns whether that follows from its death. */
  synchronized boolean explainsOffline(ChannelId channel, PkiId peer) {
    return dead.contains(peer) && offline.add(new ChannelPeer(channel, peer));
  }

  /** A peer is online in a channel. Returns whether that follows from its return. */
  synchronized boolean explainsOnline(ChannelId channel, PkiId peer) {
    return offline.remove(new ChannelPeer(channel, peer));
  }
}
