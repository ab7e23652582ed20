// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.limit.BoundedCollections;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The addresses of one seed name, and the outcome of the last attempt at each. The outcomes outlive
 * lookups, so an address keeps its backoff even if a lookup fails or omits it. The empty address
 * stands for the name as a whole. Owned by {@link SeedConnector}.
 */
final class SeedAddresses {

  /** About as many addresses as fit into a DNS answer. */
  private static final int REMEMBERED = 4_096;

  private static final int REACHED = 0;

  /** The number of each address's last failed attempt, or {@link #REACHED}. Oldest first. */
  private final Map<String, Integer> outcomes = BoundedCollections.map(REMEMBERED);

  private Set<String> listed = new LinkedHashSet<>(List.of(""));
  private int lookups;

  /** Records the answer to a lookup. */
  void list(List<String> addresses) {
    listed = new LinkedHashSet<>(addresses);
    lookups++;
  }

  int lookups() {
    return lookups;
  }

  boolean isListed(String address) {
    return listed.contains(address);
  }

  void reached(String address) {
    failed(address, REACHED);
  }

  void failed(String address, int attempt) {
    outcomes.remove(address);
    outcomes.put(address, attempt);
  }

  /** Returns the number of the last attempt at an address if it failed, and otherwise 0. */
  int lastFailure(String address) {
    return outcomes.getOrDefault(address, 0);
  }

  /** Returns the listed addresses that have no backoff, because they are new or were reached. */
  List<String> withoutBackOff() {
    return listed.stream().filter(address -> lastFailure(address) == 0).toList();
  }

  /** Returns the listed addresses that are worth retrying, starting with the oldest failure. */
  List<String> toRetry() {
    List<String> failed = new ArrayList<>(failing());
    failed.removeAll(new LinkedHashSet<>(ofUnservedIpVersion()));
    return failed;
  }

  /**
   * Returns the addresses that fail while the name is reached only over the other IP version. They
   * most likely belong to the same nodes, as ::1 does if a node listens only on 127.0.0.1.
   */
  List<String> ofUnservedIpVersion() {
    List<Boolean> served =
        withoutBackOff().stream()
            .filter(outcomes::containsKey)
            .map(SeedAddresses::isIpv6)
            .distinct()
            .toList();
    return failing().stream().filter(address -> served.equals(List.of(!isIpv6(address)))).toList();
  }

  private List<String> failing() {
    return outcomes.keySet().stream()
        .filter(address -> isListed(address) && lastFailure(address) > 0)
        .toList();
  }

  private static boolean isIpv6(String address) {
    return address.contains(":");
  }
}
