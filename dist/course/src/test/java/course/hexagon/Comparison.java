// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.Network;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the student's detector and a correct one the same random history, in virtual time. */
final class Comparison {
  private static final int STEPS = 1_000;
  private static final List<Integer> DELAYS_MILLIS = List.of(0, 1, 500, 999, 1_000, 1_000, 4_000);

  private static final String ORIGIN = " (the clock may start at any value)";

  private final Random random;
  private long now;

  /** When the previous heartbeats were due, or null before the first tick. */
  private @Nullable Long sent;

  /** When a tick last took a heartbeat from each peer. */
  private final Map<String, Long> heard = new HashMap<>();

  private final long start;

  private Comparison(long seed) {
    random = new Random(seed);
    start = random.nextLong(-1_000_000_000_000L, 1_000_000_000_000L);
    now = start;
  }

  /** A detector with its own network. */
  private final class Node {
    final Queue<String> inbox = new ArrayDeque<>();
    final List<String> recipients = new ArrayList<>();
    final Detector detector;

    Node(BiFunction<Clock, Network, Detector> factory) {
      Network network = Ports.network(recipients::add, () -> Optional.ofNullable(inbox.poll()));
      detector = factory.apply(Ports.clock(() -> now), network);
    }

    List<String> tick(List<String> senders) {
      inbox.addAll(senders);
      recipients.clear();
      detector.tick();
      return recipients.stream().sorted().toList();
    }
  }

  /** Asserts that both detectors always send the same heartbeats and suspect the same peers. */
  static void run(long seed, List<String> peers, BiFunction<Clock, Network, Detector> factory) {
    new Comparison(seed).compare(peers, factory);
  }

  private void compare(List<String> peers, BiFunction<Clock, Network, Detector> factory) {
    Node own = new Node(factory);
    Node correct = new Node((clock, network) -> new VariantDetector(peers, clock, network));
    for (int step = 0; step < STEPS; step++) {
      List<String> senders =
          Stream.concat(Stream.of("stranger"), peers.stream())
              .filter(peer -> random.nextInt(4) == 0)
              .toList();
      assertSent(own.tick(senders), correct.tick(senders));
      senders.forEach(sender -> heard.put(sender, now));
      assertSuspects(own.detector.suspects(), correct.detector.suspects(), peers);
      now += DELAYS_MILLIS.get(random.nextInt(DELAYS_MILLIS.size()));
      assertSuspects(own.detector.suspects(), correct.detector.suspects(), peers);
    }
  }

  private void assertSent(List<String> own, List<String> correct) {
    if (!own.equals(correct)) {
      String tick =
          sent == null
              ? "the first tick()"
              : "a tick() %s ms after the previous heartbeats".formatted(now - sent);
      String rule = correct.isEmpty() ? "send nothing" : "send one heartbeat to each of " + correct;
      throw new AssertionError(
          "%s must %s, but yours sent heartbeats to %s%s"
              .formatted(tick, rule, own, sent == null ? ORIGIN : ""));
    }
    if (!correct.isEmpty()) {
      sent = now;
    }
  }

  private void assertSuspects(Set<String> own, Set<String> correct, List<String> peers) {
    for (String name : Stream.concat(own.stream(), correct.stream()).sorted().toList()) {
      if (!peers.contains(name)) {
        throw new AssertionError("only peers can be suspects, but yours include " + name);
      }
      if (own.contains(name) != correct.contains(name)) {
        throw new AssertionError(
            "a peer is a suspect after more than 5000 ms of silence, but your detector %s %s %s ms after %s"
                .formatted(
                    own.contains(name) ? "suspects" : "does not suspect",
                    name,
                    now - heard.getOrDefault(name, start),
                    heard.containsKey(name)
                        ? "a tick() that had a heartbeat from it to take"
                        : "the detector was created" + ORIGIN));
      }
    }
  }
}
