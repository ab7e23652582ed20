// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A node's channels, indexed by name and by MAC (dissemination §1.1).
 *
 * <p>The index contains the MACs of all peers whose StateInfo is stored. For any other peer, the
 * MACs of all channels are computed on demand and cached for the most recent senders. Callers
 * should therefore look up only peers whose identity is known, because an attacker can make up any
 * number of unknown peers.
 */
final class ChannelDirectory {

  private static final int MAX_COMPUTED = 16_384;

  private record PeerMac(PkiId author, Bytes mac) {}

  private final TreeMap<ChannelId, GossipChannel> byName = new TreeMap<>();
  private final Map<PeerMac, ChannelId> byMac = new LinkedHashMap<>();

  /** For each recent sender, its MACs for all channels, ordered by channel name. */
  private final SequencedMap<PkiId, List<Bytes>> computed = new LinkedHashMap<>();

  private final BiFunction<PkiId, ChannelId, Bytes> macs;

  /** The views of all channels, or null if a channel has been added or removed since. */
  private @Nullable List<ChannelView> views;

  /** The channels whose entry in {@link #views} may be outdated. */
  private final Set<ChannelId> changed = new LinkedHashSet<>();

  /**
   * Creates an empty directory.
   *
   * @param macs a function that computes the MAC with which a peer identifies a channel
   */
  ChannelDirectory(BiFunction<PkiId, ChannelId, Bytes> macs) {
    this.macs = macs;
  }

  /** Adds a channel, replacing any earlier instance with the same name. */
  void put(GossipChannel channel) {
    byName.put(channel.id(), channel);
    views = null;
    computed.clear();
  }

  /** Returns all channels, ordered by name. */
  Collection<GossipChannel> all() {
    return byName.values();
  }

  /** Records that a channel's view may have changed. */
  void changed(ChannelId channel) {
    changed.add(channel);
  }

  /**
   * Returns the views of all channels, ordered by name. The node calls this method after every few
   * steps, so it visits only the channels that have changed.
   */
  List<ChannelView> views() {
    if (views == null) {
      views = byName.values().stream().map(GossipChannel::view).toList();
    } else if (!changed.isEmpty()) {
      List<ChannelView> updated = new ArrayList<>(views);
      for (ChannelId name : changed) {
        find(name)
            .ifPresent(channel -> updated.set(ChannelView.indexIn(updated, name), channel.view()));
      }
      views = Collections.unmodifiableList(updated);
    }
    changed.clear();
    return views;
  }

  /** Returns the number of channels that have not been released. */
  long unreleased() {
    return byName.values().stream().filter(channel -> !channel.isReleased()).count();
  }

  /** Removes the released channels if the directory holds at least {@code max} channels. */
  void makeRoom(int max) {
    if (byName.size() >= max) {
      for (GossipChannel channel : List.copyOf(byName.values())) {
        if (channel.isReleased()) {
          byName.remove(channel.id());
          views = null;
        }
      }
      computed.clear();
    }
  }

  Optional<GossipChannel> find(ChannelId name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Returns a channel unless the node has left it. */
  Optional<GossipChannel> findJoined(ChannelId name) {
    return find(name).filter(channel -> !channel.hasLeft());
  }

  /** Returns the channel for which {@code peer} uses the given {@code mac}. */
  Optional<GossipChannel> find(PkiId peer, Bytes mac) {
    PeerMac key = new PeerMac(peer, mac);
    ChannelId known = byMac.get(key);
    if (known != null) {
      return find(known);
    }
    return mac.length() == ChannelMac.LENGTH ? among(macsOf(peer), mac) : Optional.empty();
  }

  private Optional<GossipChannel> among(List<Bytes> known, Bytes mac) {
    int index = known.indexOf(mac);
    return index < 0 ? Optional.empty() : byName.values().stream().skip(index).findFirst();
  }

  private List<Bytes> macsOf(PkiId peer) {
    List<Bytes> known = computed.remove(peer);
    List<Bytes> found = known == null ? compute(peer) : known;
    computed.putLast(peer, found);
    while (computed.size() > 1 && computed.size() * byName.size() > MAX_COMPUTED) {
      computed.pollFirstEntry();
    }
    return found;
  }

  private List<Bytes> compute(PkiId peer) {
    return byName.keySet().stream().map(name -> macs.apply(peer, name)).toList();
  }

  /** Returns a listener that indexes the MACs of the StateInfos stored for {@code channel}. */
  StateInfoStore.MacListener macListenerFor(ChannelId channel) {
    return new StateInfoStore.MacListener() {
      @Override
      public void added(PkiId author, Bytes mac) {
        byMac.put(new PeerMac(author, mac), channel);
      }

      @Override
      public void removed(PkiId author, Bytes mac) {
        byMac.remove(new PeerMac(author, mac));
      }
    };
  }
}
