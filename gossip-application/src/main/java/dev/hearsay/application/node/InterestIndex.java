// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Subscribers, grouped by channel and {@link Interest}. A lookup visits only the subscribers that
 * it returns, so a message costs nothing for the subscriptions that do not receive it. Owned by the
 * node loop.
 *
 * @param <S> the state of a subscriber
 */
final class InterestIndex<S extends InterestIndex.Entry> {

  /** A subscriber. */
  interface Entry {
    long id();

    Interest interest();
  }

  private final Map<Long, S> byId = new LinkedHashMap<>();
  private final Map<ChannelId, Map<Interest, Map<Long, S>>> byChannel = new LinkedHashMap<>();

  /** Adds a subscriber whose ID is not in use. */
  void add(S subscriber) {
    byId.put(subscriber.id(), subscriber);
    byChannel
        .computeIfAbsent(subscriber.interest().channel(), channel -> new LinkedHashMap<>())
        .computeIfAbsent(subscriber.interest(), interest -> new LinkedHashMap<>())
        .put(subscriber.id(), subscriber);
  }

  /** Removes and returns a subscriber, if it exists. */
  Optional<S> remove(long id) {
    S removed = byId.remove(id);
    if (removed != null) {
      Map<Interest, Map<Long, S>> groups = groupsOf(removed.interest().channel());
      groups.computeIfPresent(
          removed.interest(),
          (interest, group) -> {
            group.remove(id);
            return group.isEmpty() ? null : group;
          });
      if (groups.isEmpty()) {
        byChannel.remove(removed.interest().channel());
      }
    }
    return Optional.ofNullable(removed);
  }

  Optional<S> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  Collection<S> all() {
    return byId.values();
  }

  /** Returns the subscribers that select a message, ordered by ID. */
  List<S> selecting(ChannelId channel, Content content) {
    return matching(channel, interest -> interest.covers(channel, content));
  }

  /** Returns the subscribers that select any of a channel's messages, ordered by ID. */
  List<S> of(ChannelId channel) {
    return matching(channel, interest -> true);
  }

  private List<S> matching(ChannelId channel, Predicate<Interest> condition) {
    List<S> found = new ArrayList<>();
    collect(channel, condition, found);
    if (!channel.isNone()) {
      collect(ChannelId.NONE, condition, found);
    }
    found.sort(Comparator.comparingLong(Entry::id));
    return found;
  }

  private void collect(ChannelId key, Predicate<Interest> condition, List<S> found) {
    for (Map.Entry<Interest, Map<Long, S>> group : groupsOf(key).entrySet()) {
      if (condition.test(group.getKey())) {
        found.addAll(group.getValue().values());
      }
    }
  }

  private Map<Interest, Map<Long, S>> groupsOf(ChannelId channel) {
    return byChannel.getOrDefault(channel, Collections.emptyMap());
  }
}
