// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Selects random members from a list.
 *
 * <p>The list is shuffled once, and each selection takes the first members that pass its filter.
 * The messages in a batch therefore go to the same few peers wherever possible, which results in
 * larger writes on fewer links. The shuffle is lazy and proceeds only as far as needed.
 */
@InternalApi
public final class PeerSelector {

  /**
   * The minimum number of members that must have an open link before the selection is restricted to
   * such members. With fewer, relayed messages would always take the same paths.
   */
  private static final int MIN_LINKED = 6;

  private final Randomness randomness;
  private final List<NetworkMember> order;
  private final Predicate<NetworkMember> isLinked;

  /** The number of positions that have been shuffled so far. */
  private int drawn;

  /** The members in the first {@link #searched} positions that have an open link. */
  private final List<NetworkMember> linked = new ArrayList<>();

  private int searched;

  /** Creates a selector that considers {@code candidates} in a new random order. */
  public PeerSelector(List<NetworkMember> candidates, Randomness randomness) {
    this(candidates, randomness, member -> false);
  }

  /** Creates a selector for one batch. It considers the live members in a new random order. */
  PeerSelector(RoutingView view, Randomness randomness) {
    this(view.members().roster(), randomness, view.linked());
  }

  private PeerSelector(
      List<NetworkMember> candidates, Randomness randomness, Predicate<NetworkMember> isLinked) {
    this.randomness = randomness;
    this.order = new ArrayList<>(candidates);
    this.isLinked = isLinked;
  }

  /**
   * Returns up to {@code count} members that pass {@code filter}, or none if the count is not
   * positive.
   */
  public List<NetworkMember> select(int count, Predicate<NetworkMember> filter) {
    List<NetworkMember> selected = new ArrayList<>(Math.clamp(count, 0, order.size()));
    for (int place = 0; place < order.size() && selected.size() < count; place++) {
      NetworkMember candidate = at(place);
      if (filter.test(candidate)) {
        selected.add(candidate);
      }
    }
    return selected;
  }

  private NetworkMember at(int place) {
    if (place == drawn) {
      Collections.swap(order, place, place + randomness.nextInt(order.size() - place));
      drawn++;
    }
    return order.get(place);
  }

  /**
   * Selects the targets for one message. A message that originated at this node may go to any
   * member. A relayed message does not justify opening a connection, because other peers relay it
   * too. Such a message therefore goes only to members with an open link, provided that there are
   * enough of them: at least twice as many as needed, and no fewer than {@value #MIN_LINKED}.
   */
  List<NetworkMember> selectFor(
      OutgoingMessage message, int count, Predicate<NetworkMember> filter) {
    List<NetworkMember> any = select(count, filter);
    if (message.isOwn() || any.stream().allMatch(isLinked)) {
      return any;
    }
    int enough = Math.max(MIN_LINKED, 2 * count);
    List<NetworkMember> reachable = selectLinked(enough, filter);
    return reachable.size() < enough ? any : reachable.subList(0, count);
  }

  private List<NetworkMember> selectLinked(int count, Predicate<NetworkMember> filter) {
    List<NetworkMember> selected = new ArrayList<>(count);
    for (int index = 0; selected.size() < count && hasLinked(index); index++) {
      NetworkMember candidate = linked.get(index);
      if (filter.test(candidate)) {
        selected.add(candidate);
      }
    }
    return selected;
  }

  /**
   * Returns whether more than {@code index} members have an open link. In a large network, few
   * members have one, so finding them takes a long search. The search therefore resumes where it
   * stopped for the previous message.
   */
  private boolean hasLinked(int index) {
    while (linked.size() <= index && searched < order.size()) {
      NetworkMember next = at(searched);
      searched++;
      if (isLinked.test(next)) {
        linked.add(next);
      }
    }
    return index < linked.size();
  }
}
