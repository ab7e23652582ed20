// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import course.Experiments.Detection;
import course.Experiments.Push;
import course.Experiments.Repair;
import java.util.Locale;
import java.util.function.Consumer;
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
  private static final String RULES =
      "Nodes do not share static variables, and must learn everything from messages."
          + " The publisher, the faults and their times differ from run to run.";

  /** Hearsay's nodes take much longer to simulate, so they take part in only one run. */
  private static boolean comparesWithHearsay(Run run) {
    return run.number() == 1;
  }

  /** Part 1. */
  @Test
  @Order(1)
  void push() {
    inEachRun(this::checkPush);
  }

  private void checkPush(Run run) {
    Push own = Experiments.push(new OwnCluster(OwnGossip.class, run, /* hasTimers= */ false));
    if (comparesWithHearsay(run)) {
      Push hearsay = Experiments.push(new HearsayCluster(run, true));
      printHeader("Push");
      print("messages per value", own.messages(), hearsay.messages());
      print("  from the busiest node", own.busiest(), hearsay.busiest());
      print("nodes reached (%)", own.reached(), hearsay.reached());
      print("time to the last node (s)", own.latency(), hearsay.latency());
    }
    assertThat(own.busiest()).as("messages per value from one node").isLessThanOrEqualTo(5);
    assertThat(own.reached())
        .as("percentage of nodes reached from node %s", run.mainNode())
        .isGreaterThanOrEqualTo(90);
    assertThat(own.latency()).as("seconds to the last node").isLessThanOrEqualTo(0.5);
  }

  /** Part 2. */
  @Test
  @Order(2)
  void repair() {
    inEachRun(this::checkRepair);
  }

  private void checkRepair(Run run) {
    Repair own = Experiments.repair(new OwnCluster(OwnGossip.class, run, /* hasTimers= */ true));
    if (comparesWithHearsay(run)) {
      Repair hearsay = Experiments.repair(new HearsayCluster(run, false));
      printHeader("Anti-entropy");
      print(RATE, own.rate(), hearsay.rate());
      print("time to repair (s)", own.repair(), hearsay.repair());
    }
    assertThat(own.rate()).as(RATE).isLessThanOrEqualTo(MAX_RATE);
    assertThat(own.repair()).as("seconds until all nodes have all values").isLessThanOrEqualTo(10);
  }

  /** Part 3. */
  @Test
  @Order(3)
  void detect() {
    inEachRun(this::checkDetection);
  }

  private void checkDetection(Run run) {
    Detection own =
        Experiments.detection(new OwnCluster(OwnGossip.class, run, /* hasTimers= */ true));
    if (comparesWithHearsay(run)) {
      Detection hearsay = Experiments.detection(new HearsayCluster(run, false));
      printHeader("Failure detector");
      print(RATE, own.rate(), hearsay.rate());
      print("false positives", own.falsePositives(), hearsay.falsePositives());
      print("time to detect (s)", own.detection(), hearsay.detection());
      print("time to recover (s)", own.recovery(), hearsay.recovery());
    }
    assertThat(own.rate()).as(RATE).isLessThanOrEqualTo(MAX_RATE);
    assertThat(own.falsePositives()).as("false positives").isZero();
    assertThat(own.detection())
        .as(
            "seconds until all nodes suspect node %s, which %s",
            run.mainNode(), run.cutsOff() ? "is cut off" : "hangs")
        .isLessThanOrEqualTo(20);
    assertThat(own.recovery())
        .as("seconds until no node suspects node %s", run.mainNode())
        .isLessThanOrEqualTo(15);
  }

  private static void inEachRun(Consumer<Run> check) {
    for (Run run : Run.ALL) {
      try {
        check.accept(run);
      } catch (AssertionError | RuntimeException e) {
        String problem = e instanceof AssertionError ? e.getMessage() : e.toString();
        throw new AssertionError("Run %s: %s%n(%s)".formatted(run.number(), problem, RULES), e);
      }
    }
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
