// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import static dev.hearsay.domain.routing.RoutingFixture.AUDIT;
import static dev.hearsay.domain.routing.RoutingFixture.TRADE;
import static dev.hearsay.domain.routing.RoutingFixture.block;
import static dev.hearsay.domain.routing.RoutingFixture.outgoing;
import static dev.hearsay.domain.routing.RoutingFixture.targets;
import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.pki;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The first digits of the names: {@code 0} is 0300, {@code @} is 1000, {@code P} is 1100, {@code p}
 * is 1300.
 */
class PrefixTreePushTest {

  private final RoutingFixture network = new RoutingFixture();
  private final Set<PkiId> tree = new LinkedHashSet<>();
  private boolean manyCopies;

  private void joinTree(String... names) {
    network.join(ORG1, names);
    List.of(names).forEach(name -> tree.add(pki(name)));
  }

  private PrefixTreePush push(String self) {
    return push(self, PushSettings.defaults());
  }

  private PrefixTreePush push(String self, PushSettings settings) {
    return new PrefixTreePush(
        new PushingNode() {
          @Override
          public PkiId self() {
            return pki(self);
          }

          @Override
          public PushSettings settings() {
            return settings;
          }

          @Override
          public boolean isInTree(ChannelId channel, PkiId peer) {
            return tree.contains(peer);
          }

          @Override
          public boolean getsManyCopies(ChannelId channel) {
            return manyCopies;
          }
        });
  }

  private Set<String> targetsOf(String self, OutgoingMessage block) {
    return targetsOf(self, push(self), block);
  }

  private Set<String> targetsOf(String self, PrefixTreePush push, OutgoingMessage block) {
    List<NetworkMember> others =
        network.alive().stream().filter(member -> !member.pkiId().equals(pki(self))).toList();
    return targets(push.selectTargets(List.of(block), others, RoutingFixture.randomness()));
  }

  @Test
  void ownBlockGoesToOneMemberOfEachBranch() {
    joinTree("0", "@", "A", "P", "p");

    assertThat(targetsOf("1", outgoing(block(TRADE, 1))))
        .hasSize(2)
        .contains("0")
        .containsAnyOf("@", "A", "P", "p");
  }

  @Test
  void pushedBlockGoesOnInTheOwnBranchOnly() {
    joinTree("0", "@", "A", "P");

    assertThat(targetsOf("p", outgoing(block(TRADE, 1), "0")))
        .hasSize(2)
        .contains("P")
        .containsAnyOf("@", "A");
    assertThat(targetsOf("A", outgoing(block(TRADE, 1), "p"))).containsExactly("@");
  }

  @Test
  void blockOfAPeerOutsideOfTheTreeGoesToAllBranches() {
    joinTree("0", "P");
    network.join(ORG1, "q");

    assertThat(targetsOf("p", outgoing(block(TRADE, 1), "q"))).containsExactly("0", "P");
  }

  @Test
  void blockFromAnUnknownMemberIsForwardedOnlyWithinTheLocalBranch() {
    joinTree("0", "P");

    assertThat(targetsOf("p", outgoing(block(TRADE, 1), "2"))).containsExactly("P");
  }

  @Test
  void peersOutsideOfTheTreeGetBlocksFromTheNodeBeforeThem() {
    joinTree("b", "m");
    network.join(ORG1, "a", "c", "d", "n");

    assertThat(targetsOf("b", outgoing(block(TRADE, 1), "m"))).containsExactly("c", "d");
    assertThat(targetsOf("m", outgoing(block(TRADE, 1), "b"))).containsExactly("a", "n");
  }

  @Test
  void onlySixPeersOutsideOfTheTreeAreServed() {
    network.join(ORG1, "a", "b", "c", "d", "e", "f", "g", "h");

    assertThat(targetsOf("d", outgoing(block(TRADE, 1))))
        .containsExactly("a", "b", "e", "f", "g", "h");
  }

  @Test
  void ownBlockThatAPeerHasPushedBeforeIsNotPushedAgain() {
    joinTree("0", "P");
    PrefixTreePush push = push("p");

    assertThat(targetsOf("p", push, outgoing(block(TRADE, 1), "0"))).containsExactly("P");
    assertThat(targetsOf("p", push, outgoing(block(TRADE, 1)))).isEmpty();
    assertThat(targetsOf("p", push, outgoing(block(AUDIT, 1)))).containsExactly("0", "P");
    assertThat(targetsOf("p", push, outgoing(block(TRADE, 2)))).containsExactly("0", "P");
    assertThat(targetsOf("p", push, outgoing(block(TRADE, 2)))).containsExactly("0", "P");
  }

  @Test
  void whileOthersPushAsWellABlockGoesToThreePeersOnly() {
    joinTree("0", "3", "@", "A", "P", "Q", "p");
    assertThat(targetsOf("1", outgoing(block(TRADE, 1), "p"))).hasSize(2);
    assertThat(targetsOf("A", outgoing(block(TRADE, 1)))).hasSize(4);

    manyCopies = true;

    assertThat(targetsOf("A", outgoing(block(TRADE, 1)))).hasSize(3);
    assertThat(targetsOf("1", outgoing(block(TRADE, 1), "p")))
        .as("in the own branch")
        .containsExactlyInAnyOrder("0", "3");
  }

  @Test
  void nodeThatDoesNotPushIsNotInTheTree() {
    PushSettings off =
        new PushSettings(
            PrefixTreePush.NAME, 3, EmitterSettings.of(0, 10, Duration.ofMillis(10), 100));

    assertThat(push("a", off).isPrefixTree()).isFalse();
    assertThat(push("a").isPrefixTree()).isTrue();
  }
}
