// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.Network;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A detector that has the bug of the active {@link Variant}, if any. */
final class VariantDetector implements Detector {
  private final Clock clock;
  private final Network network;
  private final Map<String, Long> deadlines = new LinkedHashMap<>();
  private long due = Long.MIN_VALUE;

  VariantDetector(List<String> peers, Clock clock, Network network) {
    this.clock = clock;
    this.network = network;
    long start = Variant.ASSUMES_ZERO.isActive() ? 0 : Ports.time(clock);
    peers.forEach(peer -> deadlines.put(peer, deadlineAfter(start)));
  }

  private static long deadlineAfter(long time) {
    if (Variant.SUSPECTS_EARLY.isActive()) {
      return time + 4_999;
    }
    return time + (Variant.SUSPECTS_LATE.isActive() ? 5_001 : 5_000);
  }

  @Override
  public void tick() {
    long now = Ports.time(clock);
    if (now >= due || Variant.SENDS_ALWAYS.isActive()) {
      due = Variant.SENDS_ONCE.isActive() ? Long.MAX_VALUE : now + 1_000;
      deadlines.keySet().stream()
          .limit(Variant.SENDS_TO_ONE.isActive() ? 1 : Long.MAX_VALUE)
          .forEach(peer -> Ports.send(network, peer));
    }
    Stream.generate(() -> Ports.receive(network))
        .takeWhile(Optional::isPresent)
        .limit(Variant.TAKES_ONE.isActive() ? 1 : Long.MAX_VALUE)
        .forEach(sender -> heard(sender.orElseThrow(), deadlineAfter(now)));
  }

  private void heard(String sender, long deadline) {
    boolean isPeer = deadlines.containsKey(sender) || Variant.ADOPTS_STRANGERS.isActive();
    if (!isPeer || (Variant.NEVER_FORGIVES.isActive() && suspects().contains(sender))) {
      return;
    }
    deadlines.put(sender, deadline);
    if (Variant.CREDITS_ALL.isActive()) {
      deadlines.replaceAll((peer, previous) -> deadline);
    }
  }

  @Override
  public Set<String> suspects() {
    long now = Ports.time(clock);
    return deadlines.entrySet().stream()
        .filter(peer -> now > peer.getValue() && !Variant.NEVER_SUSPECTS.isActive())
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
