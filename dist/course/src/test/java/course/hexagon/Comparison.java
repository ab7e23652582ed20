// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.Network;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Gives the student's detector and a correct one the same random history, in virtual time. */
final class Comparison {
  private static final int STEPS = 1_000;
  private static final List<Integer> DELAYS_MILLIS = List.of(0, 1, 500, 999, 1_000, 1_000, 4_000);

  private final Random random;
  private final long start;
  private long now;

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
      assertSame("tick() sent heartbeats to", own.tick(senders), correct.tick(senders));
      assertSame(
          "after heartbeats from " + senders + ", the suspects were",
          own.detector.suspects(),
          correct.detector.suspects());
      now += DELAYS_MILLIS.get(random.nextInt(DELAYS_MILLIS.size()));
      assertSame(
          "between two ticks, the suspects were",
          own.detector.suspects(),
          correct.detector.suspects());
    }
  }

  private void assertSame(String what, Object own, Object correct) {
    if (!correct.equals(own)) {
      throw new AssertionError(
          "%s ms after starting at time %s, %s %s instead of %s"
              .formatted(now - start, start, what, own, correct));
    }
  }
}
