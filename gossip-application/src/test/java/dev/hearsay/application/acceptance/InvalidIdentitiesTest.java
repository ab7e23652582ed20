// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.ObservedNetwork.QUICK;
import static dev.hearsay.application.acceptance.ObservedNetwork.bootstrap;
import static dev.hearsay.application.acceptance.ObservedNetwork.eventually;
import static dev.hearsay.application.acceptance.ObservedNetwork.idOf;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer whose identity stops being valid is cut off, and the other peers stay connected. */
@Timeout(300)
class InvalidIdentitiesTest {

  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  /** A node that is cut off notices only that its peers are silent. */
  private static final NodeSettings SHORT_EXPIRATION =
      QUICK.with(
          QUICK
              .discovery()
              .with(discovery -> discovery.aliveExpirationTimeout = Duration.ofSeconds(1)));

  @AutoClose private final ObservedNetwork network = new ObservedNetwork();

  @Test
  void revokedPeerIsIsolatedOnceItIsSuspected() {
    List<GossipService> others = List.of(network.start("alice"), network.start("bob"));
    GossipService carol = network.node("carol").settings(SHORT_EXPIRATION).start();
    bootstrap("alice", List.of(others.getFirst(), others.getLast(), carol));
    network
        .nodes()
        .authority()
        .revoke(carol.view().identityOf(idOf(carol)).orElseThrow().identity());

    // A verification that began before the revocation can still add the identity.
    eventually(() -> {
      others.forEach(node -> done(node.suspectPeers(identity -> true)));
      assertIsolated(carol, others);
    });
  }

  @Test
  void expiredPeerIsIsolatedAutomatically() {
    AtomicReference<Instant> date = new AtomicReference<>(START);
    // The expiry is always imminent, so the nodes keep checking while the date does not advance.
    Instant expiry = START.plusMillis(20);
    List<GossipService> others =
        List.of(
            network.node("alice").maker(at(date)).start(),
            network.node("bob").maker(at(date)).start());
    GossipService carol =
        network
            .node("carol")
            .settings(SHORT_EXPIRATION)
            .expiry(expiry)
            .maker(at(new AtomicReference<>(START)))
            .start();
    bootstrap("alice", List.of(others.getFirst(), others.getLast(), carol));

    date.set(expiry.plusSeconds(1));

    eventually(() -> assertIsolated(carol, others));
  }

  private static void assertIsolated(GossipService invalid, List<GossipService> others) {
    assertThat(invalid.peers()).isEmpty();
    for (GossipService node : others) {
      assertThat(node.peers())
          .extracting(NetworkMember::pkiId)
          .hasSize(others.size() - 1)
          .doesNotContain(idOf(invalid));
      assertThat(node.identityInfo())
          .extracting(ValidatedIdentity::pkiId)
          .doesNotContain(idOf(invalid));
    }
  }

  /** Makes nodes whose timers run normally, but whose wall clock shows {@code date}. */
  private static NodeMaker at(AtomicReference<Instant> date) {
    UnaryOperator<Now> clock =
        now -> new Now(now.elapsedNanos(), Objects.requireNonNull(date.get()));
    return InterceptedNode.maker(clock, _ -> {});
  }
}
