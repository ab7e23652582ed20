// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.Networks.alive;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static dev.hearsay.testkit.simulation.Networks.rejections;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.scenario.FaultFixture;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adversaries are rejected, and the other nodes keep working. */
@Tag("slow")
class AdversaryFaultsTest extends FaultFixture {

  private static final Duration LENGTH = Duration.ofSeconds(40);
  private static final String ADVERSARY = "adversary1";

  /** Secrets that other organizations sent to the adversary. */
  private final List<String> leaks = new ArrayList<>();

  @AfterEach
  void otherNodesKeepWorking() {
    assertConnected();
    nodes.stream()
        .filter(node -> node.starts() == 1)
        .forEach(node -> assertThat(blocksAt(node)).doesNotHaveDuplicates());
    assertThat(leaks).isEmpty();
  }

  @Test
  void forgedMessagesAreRejected() {
    injectAndRun(FaultKind.FORGED_SIGNATURES);

    for (SimulatedNode node : List.of(neighbor, foreigner)) {
      assertThat(rejections(node)).contains(Rejection.BAD_SIGNATURE, Rejection.MISSING_SIGNATURE);
    }
    assertThat(rejections(neighbor)).contains(Rejection.BAD_BLOCK);
    assertNoDeaths();
  }

  @Test
  void replayedAliveMessagesDoNotReviveADeadMember() {
    inject(fault(FaultKind.REPLAYED_ALIVE, 0, 70), fault(FaultKind.CRASH, 10, 70));
    run(Duration.ofSeconds(69));

    assertThat(rejections(neighbor)).contains(Rejection.STALE_ALIVE);
    assertThat(alive(neighbor)).doesNotContain(target.pkiId());
    assertThat(count(FaultKind.REPLAYED_ALIVE)).isPositive();
    run(Duration.ofSeconds(40));
  }

  @Test
  void staleMessagesAreRejectedAndTheirAuthorStaysAMember() {
    inject(FaultKind.STALE_TIMESTAMPS, LENGTH);
    run(LENGTH.minusSeconds(5));

    assertThat(adversariesSeenBy(neighbor)).hasSize(1);
    assertThat(rejections(neighbor)).contains(Rejection.STALE_ALIVE, Rejection.STALE_STATE_INFO);
    assertThat(count(FaultKind.STALE_TIMESTAMPS)).isPositive();
    run(Duration.ofSeconds(5));
  }

  @Test
  void memberWithTheLargestTimestampExpires() {
    injectAndRun(FaultKind.FUTURE_TIMESTAMPS);

    assertThat(rejections(neighbor)).contains(Rejection.STALE_ALIVE);
    assertNoDeaths();
    run(Duration.ofSeconds(30));
    assertThat(adversariesSeenBy(neighbor)).isEmpty();
  }

  @Test
  void contradictoryHeightsDoNotDelayBlocks() {
    injectAndAssertNoDelay(FaultKind.EQUIVOCATING_HEIGHTS);

    assertNoDeaths();
  }

  @Test
  void offersOfMissingBlocksDoNotDelayBlocks() {
    injectAndAssertNoDelay(FaultKind.DIGEST_LIES);

    assertThat(rejections(neighbor)).contains(Rejection.UNSOLICITED);
    assertNoDeaths();
  }

  @Test
  void requestFloodAffectsNoOtherNode() {
    injectAndRun(FaultKind.REQUEST_FLOOD);

    assertNoDeaths();
  }

  @Test
  void messagesThatOneNodeDropsArriveThroughOthers() {
    injectAndRun(FaultKind.SELECTIVE_DROP);

    assertThat(events(neighbor, MemberDead.class)).isEmpty();
  }

  @Test
  void internalEndpointsAreNotDisclosedToOtherOrganizations() {
    simulation.listen(new Listener());

    injectAndRun(FaultKind.ENDPOINT_PROBING);

    assertThat(rejections(foreigner))
        .contains(Rejection.SENDER_MISMATCH, Rejection.NOT_DISCLOSABLE);
    assertNoDeaths();
  }

  private void injectAndRun(FaultKind kind) {
    inject(kind, LENGTH);
    run(LENGTH);
    assertThat(count(kind)).isPositive();
  }

  /** Compares the latency of blocks during a fault with the latency before the fault. */
  private void injectAndAssertNoDelay(FaultKind kind) {
    List<Duration> before = latenciesOfTenBlocks();
    Duration limit = Collections.max(before).multipliedBy(2);

    inject(kind, LENGTH);

    assertThat(latenciesOfTenBlocks())
        .allSatisfy(latency -> assertThat(latency).isLessThanOrEqualTo(limit));
    assertThat(count(kind)).isPositive();
  }

  private List<Duration> latenciesOfTenBlocks() {
    return Stream.generate(this::publishAndMeasureLatency).limit(10).toList();
  }

  /** The members of a node's membership that are no nodes. */
  private Set<PkiId> adversariesSeenBy(SimulatedNode node) {
    Set<PkiId> members = new TreeSet<>(alive(node));
    members.removeAll(nodes.stream().map(SimulatedNode::pkiId).collect(Collectors.toSet()));
    return members;
  }

  private void assertNoDeaths() {
    Set<PkiId> correct = nodes.stream().map(SimulatedNode::pkiId).collect(Collectors.toSet());
    for (SimulatedNode node : nodes) {
      assertThat(events(node, MemberDead.class))
          .extracting(MemberDead::peer)
          .doesNotContainAnyElementsOf(correct);
    }
  }

  /** Records secrets in everything that another organization sends to the adversary. */
  private final class Listener implements SimulationListener {
    @Override
    public void sent(SentMessage sent) {
      if (sent.sender().org().equals(ORG2)
          && sent.receiver().equals(ADVERSARY)
          && hasSecret(sent.message())) {
        leaks.add(sent.sender().name() + " sent " + sent.envelope());
      }
    }

    private boolean hasSecret(SignedMessage message) {
      return message.envelope().secret().isPresent()
          || (message.content()
                  instanceof Content.MembershipResponse(List<Envelope> alive, List<Envelope> dead)
              && Stream.concat(alive.stream(), dead.stream())
                  .anyMatch(element -> element.secret().isPresent()));
    }
  }
}
