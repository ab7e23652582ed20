// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.report;

import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.http.map.Observation;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The arrivals of each node's latest blocks, for a map that is opened later. They outlast the node,
 * because the times of the other arrivals refer to the publisher's. Not thread-safe.
 */
final class LatestBlocks {
  private static final int MAX_LEDGERS = 10_000;

  /** The map compares the latest block with the previous one. */
  private static final int BLOCKS_PER_LEDGER = 2;

  private final Map<Ledger, NavigableMap<Long, Observation>> arrivals =
      BoundedCollections.map(MAX_LEDGERS);

  private record Ledger(String node, String channel) {}

  /** Keeps an observation if it is the first arrival of one of the latest blocks at a node. */
  void add(Observation observation) {
    switch (observation.subject()) {
      case Observation.Reported(BlockDelivered block) ->
          add(
              new Ledger(observation.node().toString(), block.channel().toString()),
              block.number(),
              observation);
      case Observation.Forwarded(var fields) when fields.get("block") instanceof Number number ->
          add(
              new Ledger(String.valueOf(fields.get("node")), String.valueOf(fields.get("channel"))),
              number.longValue(),
              observation);
      default -> {}
    }
  }

  private void add(Ledger ledger, long number, Observation arrival) {
    var latest = arrivals.computeIfAbsent(ledger, _ -> new TreeMap<>(Long::compareUnsigned));
    latest.putIfAbsent(number, arrival);
    if (latest.size() > BLOCKS_PER_LEDGER) {
      latest.pollFirstEntry();
    }
  }

  List<Observation> all() {
    return arrivals.values().stream().flatMap(latest -> latest.values().stream()).toList();
  }
}
