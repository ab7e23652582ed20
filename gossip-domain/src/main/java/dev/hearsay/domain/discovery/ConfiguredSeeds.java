// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The seeds that a node's settings and channels currently list. Several of them may list the same
 * endpoint, which remains a seed until the last one has removed it. Owned by {@link SeedConnector}.
 */
final class ConfiguredSeeds {

  private final Set<Seed> permanent = new LinkedHashSet<>();
  private final Map<ChannelId, List<Seed.Anchor>> anchors = new TreeMap<>();

  /** Adds a seed for the lifetime of the node. */
  void add(Seed seed) {
    permanent.add(seed);
  }

  /** Replaces the anchor peers of a channel, and returns those that the channel no longer lists. */
  List<Seed.Anchor> replaceAnchors(ChannelId channel, List<Seed.Anchor> listed) {
    List<Seed.Anchor> former =
        listed.isEmpty() ? anchors.remove(channel) : anchors.put(channel, List.copyOf(listed));
    return former == null
        ? List.of()
        : former.stream().filter(anchor -> !listed.contains(anchor)).distinct().toList();
  }

  /** Returns the seeds that have the given endpoint. */
  List<Seed> at(Endpoint endpoint) {
    return Stream.<Seed>concat(permanent.stream(), anchors.values().stream().flatMap(List::stream))
        .filter(seed -> seed.endpoint().equals(endpoint))
        .toList();
  }
}
