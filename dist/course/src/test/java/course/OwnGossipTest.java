// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import course.Experiments.Detection;
import course.Experiments.Push;
import course.Experiments.Repair;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 9. */
@ExtendWith(EndlessLoops.class)
@TestMethodOrder(OrderAnnotation.class)
class OwnGossipTest {
  private static final double MAX_RATE = 6;
  private static final String RATE = "messages per node and second";

  // Simulations are deterministic, so Hearsay is measured only once.
  private static final Supplier<Push> HEARSAY_PUSH =
      Suppliers.memoize(() -> Experiments.push(new HearsayCluster(true)));
  private static final Supplier<Repair> HEARSAY_REPAIR =
      Suppliers.memoize(() -> Experiments.repair(new HearsayCluster(false)));
  private static final Supplier<Detection> HEARSAY_DETECTION =
      Suppliers.memoize(() -> Experiments.detection(new HearsayCluster(false)));

  /** Returns the protocol to check. */
  Protocol start(Node node) {
    return new OwnGossip(node);
  }

  /** Part 1. */
  @Test
  @Order(1)
  void push() {
    Push own = Experiments.push(new OwnCluster(this::start, /* hasTimers= */ false));
    Push hearsay = HEARSAY_PUSH.get();

    printHeader("Push");
    print("messages per value", own.messages(), hearsay.messages());
    print("  from the busiest node", own.busiest(), hearsay.busiest());
    print("nodes reached (%)", own.reached(), hearsay.reached());
    print("time to the last node (s)", own.latency(), hearsay.latency());
    assertThat(own.busiest()).as("messages per value from one node").isLessThanOrEqualTo(5);
    assertThat(own.reached()).as("percentage of nodes reached").isGreaterThanOrEqualTo(90);
    assertThat(own.latency()).as("seconds to the last node").isLessThanOrEqualTo(0.5);
  }

  /** Part 2. */
  @Test
  @Order(2)
  void repair() {
    Repair own = Experiments.repair(new OwnCluster(this::start, /* hasTimers= */ true));
    Repair hearsay = HEARSAY_REPAIR.get();

    printHeader("Anti-entropy");
    print(RATE, own.rate(), hearsay.rate());
    print("time to repair (s)", own.repair(), hearsay.repair());
    assertThat(own.rate()).as(RATE).isLessThanOrEqualTo(MAX_RATE);
    assertThat(own.repair()).as("seconds until all nodes have all values").isLessThanOrEqualTo(10);
  }

  /** Part 3. */
  @Test
  @Order(3)
  void detect() {
    Detection own = Experiments.detection(new OwnCluster(this::start, /* hasTimers= */ true));
    Detection hearsay = HEARSAY_DETECTION.get();

    printHeader("Failure detector");
    print(RATE, own.rate(), hearsay.rate());
    print("false positives", own.falsePositives(), hearsay.falsePositives());
    print("time to detect (s)", own.detection(), hearsay.detection());
    print("time to recover (s)", own.recovery(), hearsay.recovery());
    assertThat(own.rate()).as(RATE).isLessThanOrEqualTo(MAX_RATE);
    assertThat(own.falsePositives()).as("false positives").isZero();
    assertThat(own.detection())
        .as("seconds until all nodes suspect node 5")
        .isLessThanOrEqualTo(15);
    assertThat(own.recovery()).as("seconds until no node suspects node 5").isLessThanOrEqualTo(15);
  }

  private static void printHeader(String part) {
    System.out.printf("%-30s %8s %8s%n", part, "yours", "Hearsay");
  }

  private static void print(String measure, double own, double hearsay) {
    System.out.printf("%-30s %8s %8s%n", measure, format(own), format(hearsay));
  }

  private static String format(double figure) {
    return Double.isInfinite(figure) ? "never" : String.format(Locale.ROOT, "%.2f", figure);
  }
}
