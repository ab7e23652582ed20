// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.Networks.heightAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import dev.hearsay.domain.message.Content.AliveMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A node is started a second time with the same identity, on the same machine or on another one.
 * Others must find the one that runs, whatever the clocks say.
 */
@Tag("slow")
class SameIdentityTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final Simulation simulation = Networks.empty(1);
  private final SimulatedNode seed = simulation.add("seed", ORG1);
  private final SimulatedNode member = simulation.add("member", ORG1);
  private final SimulatedNode foreign = simulation.add("foreign", ORG2);
  private final SimulatedNode original = simulation.add("original", ORG1);
  private final SimulatedNode copy = simulation.add("copy", ORG1);

  @BeforeEach
  void formNetwork() {
    copy.renew(original.identity());
    seed.start();
    foreign.start();
    simulation.anchor(foreign, seed);
    start(member);
  }

  private void start(SimulatedNode node) {
    node.start();
    simulation.bootstrap(node, seed);
    simulation.anchor(node, foreign);
  }

  private void startWithClockOffBy(Duration distance, SimulatedNode node) {
    node.clock().jump(distance);
    start(node);
  }

  /** Whether all others hold the node for alive at its own endpoint. */
  private boolean isFound(SimulatedNode node) {
    return List.of(seed, member, foreign).stream().allMatch(other -> finds(other, node));
  }

  private static boolean finds(SimulatedNode other, SimulatedNode node) {
    return other.view().alive().stream()
        .filter(found -> found.pkiId().equals(node.pkiId()))
        .map(NetworkMember::externalEndpoint)
        .anyMatch(node.self().externalEndpoint()::equals);
  }

  private void assertFoundWithin(Duration limit, SimulatedNode node) {
    Optional<Duration> took = simulation.runUntil(() -> isFound(node), limit);
    assertThat(took).as("time until others find " + node.name()).isPresent();
    simulation.run(MINUTE);
    assertThat(isFound(node)).as("others still find " + node.name()).isTrue();
  }

  @Test
  void nodeReturnsAtAnotherAddressWithItsClockBehind() {
    start(original);
    simulation.run(MINUTE);
    original.kill();
    simulation.run(Duration.ofSeconds(40));

    startWithClockOffBy(Duration.ofMinutes(-5), copy);

    assertFoundWithin(Duration.ofSeconds(10), copy);
    assertThat(copy.events()).noneMatch(DuplicateIdentity.class::isInstance);
  }

  @Test
  void nodeReturnsAtAnotherAddressBeforeOthersMissedIt() {
    start(original);
    simulation.run(MINUTE);
    original.kill();

    startWithClockOffBy(Duration.ofMinutes(-5), copy);

    assertFoundWithin(MINUTE, copy);
  }

  @Test
  void nodeReturnsAtAnotherAddressAfterOthersHaveForgottenIt() {
    start(original);
    simulation.run(MINUTE);
    original.kill();
    simulation.run(Duration.ofMinutes(10));
    assertThat(seed.view().dead()).isEmpty();

    startWithClockOffBy(Duration.ofDays(-1), copy);

    assertFoundWithin(Duration.ofSeconds(10), copy);
  }

  @Test
  void nodeReturnsAtTheSameAddressWithItsClockBehind() {
    start(original);
    simulation.run(MINUTE);
    original.kill();

    startWithClockOffBy(Duration.ofDays(-1), original);

    assertFoundWithin(Duration.ofSeconds(10), original);
  }

  @Test
  void nodeReturnsAtAnotherAddressAfterAStartWithAClockFarAhead() {
    startWithClockOffBy(Duration.ofDays(365 * 5), original);
    simulation.run(MINUTE);
    original.kill();

    start(copy);

    assertFoundWithin(MINUTE, copy);
  }

  @Test
  void originalIsFoundAgainAfterACopyOfItRanForAMinute() {
    start(original);
    simulation.run(MINUTE);
    start(copy);
    simulation.run(MINUTE);
    assertThat(isFound(copy)).isTrue();

    copy.kill();

    assertFoundWithin(MINUTE, original);
  }

  @Test
  void copyIsFoundAfterTheOriginalEnds() {
    start(original);
    simulation.run(MINUTE);
    startWithClockOffBy(Duration.ofMinutes(-5), copy);
    simulation.run(MINUTE);
    assertThat(isFound(original)).isTrue();

    original.kill();

    assertFoundWithin(MINUTE, copy);
  }

  @Test
  void twoRunningNodesDoNotOutbidEachOther() {
    Set<Long> incarnations = new TreeSet<>();
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage sent) {
            if (sent.message().content() instanceof AliveMessage alive
                && alive.author().equals(original.pkiId())) {
              incarnations.add(alive.time().incarnation());
            }
          }
        });
    start(original);
    simulation.run(MINUTE);
    start(copy);

    simulation.run(Duration.ofHours(1));

    assertThat(incarnations).hasSize(2);
    assertThat(isFound(copy)).isTrue();
    assertThat(original.events()).contains(new DuplicateIdentity(copy.self().externalEndpoint()));
  }

  /** Joins the channel, and states a ledger height. */
  private void join(SimulatedChannel channel, SimulatedNode node, long height) {
    channel.join(node, channel.config(1));
    simulation.run(Duration.ofSeconds(1));
    node.command(new Command.UpdateLedgerHeight(SimulatedChannel.CHANNEL, height));
  }

  private boolean isKnownWithHeight(long height, SimulatedNode node) {
    return Stream.of(seed, member, foreign)
        .allMatch(other -> heightAt(other, SimulatedChannel.CHANNEL, node.pkiId()) == height);
  }

  @Test
  void ledgerHeightOfTheNodeThatRunsIsKnown() {
    SimulatedChannel channel = SimulatedChannel.join(simulation, List.of(seed, member, foreign));
    start(original);
    join(channel, original, 7);
    simulation.run(MINUTE);
    startWithClockOffBy(Duration.ofMinutes(5), copy);
    join(channel, copy, 8);
    simulation.run(MINUTE);
    assertThat(isKnownWithHeight(8, copy)).isTrue();

    copy.kill();

    assertThat(simulation.runUntil(() -> isKnownWithHeight(7, original), MINUTE)).isPresent();
    simulation.run(MINUTE);
    assertThat(isKnownWithHeight(7, original)).isTrue();
  }
}
