// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how soon all nodes learn of a change, in 95% of the trials. */
@Tag("slow")
final class MembershipTimesTest {

  private static final int TRIALS = 20;

  private final Simulation simulation =
      Networks.empty(
          new SimulationSettings(
              1,
              Duration.ofMillis(1),
              Duration.ofMillis(5),
              Duration.ofMillis(1),
              NodeSettings.defaults()));
  private final Randomness randomness = simulation.randomness("trials");
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final List<Duration> times = new ArrayList<>();

  /** Staggered starts keep the nodes' timers out of phase. */
  private void formNetwork(int size) {
    simulation.keepNoHistory();
    while (nodes.size() < size) {
      join();
      runUpTo(300);
    }
    simulation.run(Duration.ofSeconds(15));
  }

  private SimulatedNode join() {
    SimulatedNode node = simulation.add("node" + simulation.nodes().size(), ORG1);
    node.start();
    if (!nodes.isEmpty()) {
      simulation.bootstrap(node, nodes.getFirst());
    }
    nodes.add(node);
    return node;
  }

  private void runUpTo(int millis) {
    simulation.run(Duration.ofMillis(randomness.nextInt(millis)));
  }

  private void timeUntilAllOthers(SimulatedNode subject, Predicate<SimulatedNode> knows) {
    Duration began = simulation.elapsed();
    Duration time = Duration.ZERO;
    while (time.toSeconds() < 60
        && !nodes.stream().allMatch(node -> node.equals(subject) || knows.test(node))) {
      simulation.run(Duration.ofMillis(50));
      time = simulation.elapsed().minus(began);
    }
    times.add(time);
  }

  private Duration percentile(int percent) {
    return times.stream().sorted().toList().get(times.size() * percent / 100 - 1);
  }

  private static Predicate<SimulatedNode> sees(SimulatedNode subject) {
    return node -> Networks.alive(node).contains(subject.pkiId());
  }

  @Test
  void joinTakesLessThanASecond() {
    formNetwork(9);
    for (int trial = 0; trial < TRIALS; trial++) {
      SimulatedNode subject = join();
      timeUntilAllOthers(subject, sees(subject));
      stop(subject);
      runUpTo(5_000);
    }

    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(1));
  }

  /** A node that has no link to the subject notices only when it next dials it. */
  @Test
  void exitUsuallyTakesLessThanASecond() {
    formNetwork(9);
    for (int trial = 0; trial < TRIALS; trial++) {
      SimulatedNode subject = join();
      simulation.run(Duration.ofSeconds(15));
      stop(subject);
      timeUntilAllOthers(subject, sees(subject).negate());
    }

    assertThat(percentile(50)).isLessThanOrEqualTo(Duration.ofSeconds(1));
    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(5));
  }

  private void stop(SimulatedNode node) {
    nodes.remove(node);
    node.stop();
    simulation.plan(Duration.ofMillis(100), node::kill);
  }

  @Test
  void metadataTakesAboutASecondAndAtMostFive() {
    formNetwork(30);
    for (SimulatedNode subject : nodes.subList(0, TRIALS)) {
      Bytes metadata = Bytes.utf8(subject.name());
      subject.command(new Command.UpdateMetadata(metadata));
      timeUntilAllOthers(
          subject,
          node ->
              node.view().alive().stream().anyMatch(member -> member.metadata().equals(metadata)));
      runUpTo(2_000);
    }

    assertThat(percentile(50)).isLessThanOrEqualTo(Duration.ofMillis(1_500));
    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void frozenNodeIsNoticedWithin31Seconds() {
    formNetwork(30);
    for (SimulatedNode subject : nodes.subList(1, TRIALS + 1)) {
      Runnable resume = subject.pause();
      timeUntilAllOthers(subject, sees(subject).negate());
      resume.run();
      runUpTo(5_000);
    }

    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(31));
  }

  /** The trials run at once, because a network of this size is slow to simulate. */
  @Test
  @Tag("nightly")
  void hundredNodesNoticeAFrozenNodeWithin31Seconds() {
    formNetwork(100 + TRIALS);
    List<SimulatedNode> frozen = List.copyOf(nodes.subList(100, nodes.size()));
    nodes.removeAll(frozen);

    frozen.forEach(subject -> {
      var ignored = subject.pause();
    });
    simulation.run(Duration.ofSeconds(31));

    assertThat(frozen)
        .filteredOn(subject -> nodes.stream().anyMatch(sees(subject)))
        .hasSizeLessThanOrEqualTo(TRIALS / 20);
    assertThat(nodes)
        .allMatch(node -> Networks.alive(node).size() >= 99, "lists the healthy nodes");
  }
}
