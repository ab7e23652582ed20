// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.SeedUnavailable;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a node calls a seed name that may stand for several nodes. */
class SeedAddressesTest {

  private static final Endpoint NAME = new Endpoint("group:7051");
  private static final ChannelId CHANNEL = ChannelId.of("channel");
  private static final String SERVED = "127.0.0.1";

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer member = SimplePeer.in(ORG1, "member");
  private int answered;
  private int heartbeats;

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

  /**
   * Runs the node, answers its lookups, and returns the addresses of its failed calls. Only calls
   * to {@link #SERVED} succeed.
   *
   * @param peer the peer at {@link #SERVED}
   * @param answers returns the answer to each lookup, by the lookup's number
   */
  private List<String> failedCalls(
      int seconds, SimplePeer peer, IntFunction<List<String>> answers) {
    List<String> failed = new ArrayList<>();
    for (int tick = 0; tick < 10 * seconds; tick++) {
      if (peer.equals(member) && tick % 50 == 0) {
        node.push(node.alive(member, 1, ++heartbeats));
      }
      while (answered < node.lookups.size()) {
        node.discovery.resolved(NAME, answers.apply(answered++), node.now());
      }
      while (!node.identifications.isEmpty()) {
        String address = node.identifications.removeFirst().pinnedAddress();
        if (address.equals(SERVED)) {
          reach(address, peer);
        } else {
          failed.add(address);
          fail(address);
        }
      }
      node.advance(Duration.ofMillis(100));
    }
    return failed;
  }

  private static List<String> addresses(int count) {
    return IntStream.range(0, count).mapToObj(i -> "a" + i).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 9, 20, 100})
  void nameBacksOffHoweverManyAddressesItHas(int count) {
    failedCalls(300, node.self, lookup -> addresses(count));

    assertThat(failedCalls(400, node.self, lookup -> addresses(count)))
        .hasSizeLessThanOrEqualTo(8 * 18)
        .containsAll(addresses(count));
  }

  @Test
  void failedLookupsDoNotResetTheBackoff() {
    IntFunction<List<String>> answers = lookup -> addresses(lookup % 2 == 0 ? 2 : 0);
    failedCalls(600, node.self, answers);

    assertThat(failedCalls(100, node.self, answers)).hasSizeBetween(3, 3 * 5);
  }

  @Test
  void partialAnswersDoNotResetTheBackoff() {
    IntFunction<List<String>> answers = lookup -> List.of("a" + lookup % 3, "b" + lookup % 3);
    failedCalls(900, node.self, answers);

    assertThat(failedCalls(100, node.self, answers)).hasSizeBetween(6, 6 * 5);
  }

  @Test
  void newAddressIsCalledEverySecondAlthoughOthersHaveBackedOff() {
    failedCalls(300, node.self, lookup -> List.of("a", "b"));

    assertThat(failedCalls(15, node.self, lookup -> List.of("a", "b", "new")))
        .filteredOn("new"::equals)
        .hasSizeGreaterThan(10);
  }

  @Test
  void newAddressDoesNotWaitForItsTurn() {
    failedCalls(300, node.self, lookup -> addresses(20));

    assertThat(resolve(addresses(21).toArray(String[]::new))).containsExactly("a20");
  }

  @Test
  void unservedIpVersionIsCalledOnlyAfterEveryTenthLookup() {
    IntFunction<List<String>> answers = lookup -> List.of("::1", SERVED);

    assertThat(failedCalls(200, member, answers)).containsExactly("", "::1");
    assertThat(failedCalls(100, member, answers)).containsExactly("::1");
  }

  @Test
  void nodeThatFindsOnlyItselfDoesNotKeepCallingItsUnservedIpVersion() {
    assertThat(failedCalls(40, node.self, lookup -> List.of("::1", SERVED)))
        .containsExactly("", "::1");
  }

  @Test
  void otherIpVersionIsCalledAgainWhenTheServedOneFails() {
    failedCalls(10, member, lookup -> List.of("::1", SERVED));
    node.discovery.presumedDead(member.pkiId(), node.now());
    resolve("::1", SERVED);

    fail(SERVED);

    assertThat(resolve("::1", SERVED)).containsExactly("::1");
    assertThat(node.events(SeedUnavailable.class)).hasSize(2);
  }

  @Test
  void addressOfTheServedIpVersionIsCalledEverySecond() {
    assertThat(failedCalls(20, member, lookup -> List.of("::1", SERVED, "127.0.0.2")))
        .filteredOn("127.0.0.2"::equals)
        .hasSizeGreaterThan(20);
  }

  @Test
  void callThatOutlastsLookupsIsNotAbandoned() {
    String[] all = addresses(100).toArray(String[]::new);
    List<String> slow = resolve(all);
    resolve(all);

    slow.forEach(address -> reach(address, member));

    assertThat(node.requestsTo(member)).hasSameSizeAs(slow);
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
    String[] all = addresses(20).toArray(String[]::new);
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
