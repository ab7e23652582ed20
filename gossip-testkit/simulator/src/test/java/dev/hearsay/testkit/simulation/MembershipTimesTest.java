// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.id.Bytes;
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

  private final StaggeredNetwork network = new StaggeredNetwork(1);
  private final Simulation simulation = network.simulation;
  private final List<SimulatedNode> nodes = network.nodes;
  private final List<Duration> times = new ArrayList<>();

  private void timeUntilAllOthers(SimulatedNode subject, Predicate<SimulatedNode> knows) {
    times.add(
        network.timeUntil(
            () -> nodes.stream().allMatch(node -> node.equals(subject) || knows.test(node))));
  }

  private Duration percentile(int percent) {
    return times.stream().sorted().toList().get(times.size() * percent / 100 - 1);
  }

  private static Predicate<SimulatedNode> sees(SimulatedNode subject) {
    return node -> Networks.alive(node).contains(subject.pkiId());
  }

  @Test
  void joinTakesLessThanASecond() {
    network.growTo(9);
    for (int trial = 0; trial < TRIALS; trial++) {
      SimulatedNode subject = network.join();
      timeUntilAllOthers(subject, sees(subject));
      network.close(subject);
      network.runUpTo(5_000);
    }

    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(1));
  }

  /** A node that has no link to the subject notices only when it next dials it. */
  @Test
  void exitUsuallyTakesLessThanASecond() {
    network.growTo(9);
    for (int trial = 0; trial < TRIALS; trial++) {
      SimulatedNode subject = network.join();
      simulation.run(Duration.ofSeconds(15));
      network.close(subject);
      timeUntilAllOthers(subject, sees(subject).negate());
    }

    assertThat(percentile(50)).isLessThanOrEqualTo(Duration.ofSeconds(1));
    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void metadataTakesAboutASecondAndAtMostFive() {
    network.growTo(30);
    for (SimulatedNode subject : nodes.subList(0, TRIALS)) {
      Bytes metadata = Bytes.utf8(subject.name());
      subject.command(new Command.UpdateMetadata(metadata));
      timeUntilAllOthers(
          subject,
          node ->
              node.view().alive().stream().anyMatch(member -> member.metadata().equals(metadata)));
      network.runUpTo(2_000);
    }

    assertThat(percentile(50)).isLessThanOrEqualTo(Duration.ofMillis(1_500));
    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void frozenNodeIsNoticedWithin31Seconds() {
    network.growTo(30);
    for (SimulatedNode subject : nodes.subList(1, TRIALS + 1)) {
      Runnable resume = subject.pause();
      timeUntilAllOthers(subject, sees(subject).negate());
      resume.run();
      network.runUpTo(5_000);
    }

    assertThat(percentile(95)).isLessThanOrEqualTo(Duration.ofSeconds(31));
  }

  /** The trials run at once, because a network of this size is slow to simulate. */
  @Test
  @Tag("nightly")
  void hundredNodesNoticeAFrozenNodeWithin31Seconds() {
    network.growTo(100 + TRIALS);
    List<SimulatedNode> frozen = List.copyOf(nodes.subList(100, nodes.size()));
    nodes.removeAll(frozen);

    frozen.forEach(subject -> {
      var _ = subject.pause();
    });
    simulation.run(Duration.ofSeconds(31));

    assertThat(frozen)
        .filteredOn(subject -> nodes.stream().anyMatch(sees(subject)))
        .hasSizeLessThanOrEqualTo(TRIALS / 20);
    assertThat(nodes)
        .allMatch(node -> Networks.alive(node).size() >= 99, "lists the healthy nodes");
  }
}
