// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The live members, sorted by PKI-ID.
 *
 * <p>Each change is applied to a copy of the sorted list, so the list never has to be rebuilt from
 * scratch. This matters while a network is forming, when nearly every message causes the list to be
 * changed and then read. In a large network, collecting and sorting all members each time would
 * dominate the running time.
 */
final class Roster {

  private static final Comparator<NetworkMember> ORDER = Comparator.comparing(NetworkMember::pkiId);

  private List<NetworkMember> members = List.of();

  /** Returns an immutable snapshot of the members. */
  List<NetworkMember> members() {
    return members;
  }

  /** Adds a member, or replaces its existing entry. */
  void put(NetworkMember member) {
    List<NetworkMember> next = new ArrayList<>(members.size() + 1);
    next.addAll(members);
    int place = Collections.binarySearch(members, member, ORDER);
    if (place >= 0) {
      next.set(place, member);
    } else {
      next.add(-place - 1, member);
    }
    members = Collections.unmodifiableList(next);
  }

  /** Removes a member if it is present. */
  void remove(NetworkMember member) {
    int place = Collections.binarySearch(members, member, ORDER);
    if (place >= 0) {
      List<NetworkMember> next = new ArrayList<>(members);
      next.remove(place);
      members = Collections.unmodifiableList(next);
    }
  }
}
