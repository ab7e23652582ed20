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
 * <p>The list is put into one random order, and each selection takes the first members that pass
 * its filter. So the messages of a batch go to the same few peers as far as they may: fewer links
 * are written to, and more leaves on each at once. The order is drawn only as far as it is needed.
 */
@InternalApi
public final class PeerSelector {

  /** With fewer members to select from, relayed messages would always take the same ways. */
  private static final int MIN_LINKED = 6;

  private final Randomness randomness;
  private final List<NetworkMember> order;
  private final Predicate<NetworkMember> isLinked;

  /** How many places of the order are drawn. */
  private int drawn;

  /** The members with an open link among the first {@link #searched} of the order. */
  private final List<NetworkMember> linked = new ArrayList<>();

  private int searched;

  /** A new random order of {@code candidates}. */
  public PeerSelector(List<NetworkMember> candidates, Randomness randomness) {
    this(candidates, randomness, member -> false);
  }

  /** A new random order of the living members, for messages of one batch. */
  PeerSelector(RoutingView view, Randomness randomness) {
    this(view.members().roster(), randomness, view.linked());
  }

  private PeerSelector(
      List<NetworkMember> candidates, Randomness randomness, Predicate<NetworkMember> isLinked) {
    this.randomness = randomness;
    this.order = new ArrayList<>(candidates);
    this.isLinked = isLinked;
  }

  /** Up to {@code count} members that pass {@code filter}; none if the count is not positive. */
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
   * Selects the targets of one message. An own message may go to anybody. A relayed one is not
   * worth a dial, since others relay it, too: it stays on open links if twice as many members as
   * needed have one, and no fewer than {@value #MIN_LINKED}.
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
   * Whether more than {@code index} members have an open link. The search continues where it ended
   * for the message before, since in a large network few members have one.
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
