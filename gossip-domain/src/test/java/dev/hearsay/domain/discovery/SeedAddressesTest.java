// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.SeedUnavailable;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Rejection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a node calls a seed name that may stand for several nodes. */
class SeedAddressesTest {

  private static final Endpoint NAME = new Endpoint("group:7051");
  private static final ChannelId CHANNEL = ChannelId.of("channel");

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer member = SimplePeer.in(ORG1, "member");

  @BeforeEach
  void configure() {
    node.discovery.replaceAnchors(CHANNEL, List.of(new Seed.Anchor(NAME, ORG1)), node.now());
  }

  /** Returns the addresses that the node calls because of a DNS answer. */
  private List<String> resolve(String... addresses) {
    node.identifications.clear();
    node.discovery.resolved(NAME, List.of(addresses), node.now());
    return node.identifications.stream().map(Endpoint::pinnedAddress).toList();
  }

  private void reach(String address, SimplePeer peer) {
    node.discovery.identified(NAME.pinnedTo(address), peer.identity(), node.now());
    node.settle();
  }

  private void fail(String address) {
    node.discovery.identifyFailed(NAME.pinnedTo(address), Rejection.UNREACHABLE, "", node.now());
  }

  @Test
  void requestGoesToTheAddressThatAnswered() {
    assertThat(resolve("hung", "own", "healthy")).containsExactly("hung", "own", "healthy");

    reach("own", node.self);
    reach("healthy", member);

    assertThat(node.requestsTo(member).getFirst().target().endpoint().hostToDial())
        .isEqualTo("healthy");
  }

  @Test
  void onlyNewAddressesAreCalledAndFormerOnesAreDropped() {
    node.push(node.alive(member, 1, 1));
    resolve("a", "b");
    reach("a", member);
    fail("b");

    assertThat(resolve("c", "a")).containsExactly("c");
    configure();
    assertThat(node.identificationsAfter(10)).isEqualTo(1);
  }

  @Test
  void addressOfADeadMemberIsCalledAgain() {
    node.push(node.alive(member, 1, 1));
    resolve("a", "b");
    reach("a", member);

    node.discovery.presumedDead(member.pkiId(), node.now());

    assertThat(resolve("a", "b")).containsExactly("a");
  }

  @Test
  void nameIsUnavailableOnlyIfAllAddressesAre() {
    resolve("a", "b");
    fail("a");
    assertThat(node.events(SeedUnavailable.class)).isEmpty();

    fail("b");

    assertThat(node.events(SeedUnavailable.class)).hasSize(1);
  }

  @Test
  void manyHungAddressesTakeTurns() {
    String[] all = IntStream.range(0, 20).mapToObj(i -> "a" + i).toArray(String[]::new);
    Set<String> called = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      called.addAll(resolve(all));
      assertThat(node.identifications).hasSizeLessThanOrEqualTo(8);
    }

    assertThat(called).containsExactlyInAnyOrder(all);
  }

  @Test
  void nameWithUnknownAddressesIsCalledAgainAfterTenLookups() {
    node.push(node.alive(member, 1, 1));
    reach("", member);
    for (int i = 1; i < 10; i++) {
      assertThat(resolve()).isEmpty();
    }

    assertThat(resolve()).containsExactly("");
  }

  @Test
  void nameIsLookedUpOncePerReconnectInterval() {
    for (int second = 1; second <= 110; second++) {
      node.pushAndWait(node.alive(member, 1, second), 1);
      resolve("a", "b");
      fail("a");
    }

    assertThat(node.lookups).hasSize(4);
  }

  @Test
  void hungLookupIsNotRepeatedAndDoesNotDelayCalls() {
    fail("");

    assertThat(node.identificationsAfter(60)).isEqualTo(2);
    assertThat(node.lookups).hasSize(1);
  }

  @Test
  void nameThatAMemberAdvertisesIsNotLookedUp() {
    node.pushAndWait(node.alive(SimplePeer.in(ORG1, "group"), 1, 1), 60);

    assertThat(node.lookups).isEmpty();
  }

  @Test
  void removedNameIsNoLongerCalledAtAnyAddress() {
    resolve("a", "b");
    fail("a");
    fail("b");

    node.discovery.replaceAnchors(CHANNEL, List.of(), node.now());

    assertThat(resolve("a", "c")).isEmpty();
    assertThat(node.identificationsAfter(60)).isZero();
    assertThat(node.removedSeeds).containsExactly(NAME);
  }
}
