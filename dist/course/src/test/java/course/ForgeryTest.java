// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.adversary.Adversary;
import dev.hearsay.testkit.adversary.AdversaryBehavior;
import dev.hearsay.testkit.adversary.AdversaryContext;
import dev.hearsay.testkit.adversary.PeerLink;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 7. */
@ExtendWith(EndlessLoops.class)
class ForgeryTest {

  @Test
  void repeated() {
    assertRefused("repeated", Forgery::repeated, Rejection.STALE_ALIVE);
  }

  @Test
  void invented() {
    assertRefused("invented", Forgery::invented, Rejection.UNKNOWN_IDENTITY);
  }

  @Test
  void impersonated() {
    assertRefused("impersonated", Forgery::impersonated, Rejection.PKI_ID_MISMATCH);
  }

  @Test
  void changed() {
    assertRefused("changed", Forgery::changed, Rejection.BAD_SIGNATURE);
  }

  private static void assertRefused(
      String name,
      BiFunction<AdversaryContext, SignedMessage, Envelope> forgery,
      Rejection expected) {
    Simulation simulation = CourseNetwork.of(6, 1, NodeSettings.defaults());
    ValidatedIdentity identity =
        simulation
            .authority()
            .newIdentity(
                new OrgId("Org1MSP"), "adversary", Simulation.EPOCH.plus(Duration.ofDays(1)));
    OneForgery attack = new OneForgery(identity.pkiId(), forgery);
    simulation.listen(attack);
    new Adversary(
            simulation,
            new Adversary.Member("adversary", identity, List.of()),
            attack,
            simulation.randomness("adversary"),
            () -> {})
        .join();

    simulation.run(Duration.ofSeconds(30));

    assertThat(attack.refusals).as("rejections of the %s forgery", name).isNotEmpty();
    Rejected refusal = attack.refusals.getFirst();
    System.out.printf("%s: %s%n", name, refusal.reason().explained(refusal.detail()));
    assertThat(refusal.reason()).as(name).isEqualTo(expected);
  }

  /**
   * Responds with a forgery to the first heartbeat that a node forwards, and then records that
   * node's rejections.
   */
  private static final class OneForgery implements AdversaryBehavior, SimulationListener {
    private final PkiId self;
    private final BiFunction<AdversaryContext, SignedMessage, Envelope> forgery;
    private final List<Rejected> refusals = new ArrayList<>();
    private PkiId receiver = PkiId.NONE;

    OneForgery(PkiId self, BiFunction<AdversaryContext, SignedMessage, Envelope> forgery) {
      this.self = self;
      this.forgery = forgery;
    }

    @Override
    public void received(AdversaryContext adversary, PeerLink from, SignedMessage message) {
      if (receiver.isNone()
          && message.content() instanceof AliveMessage heartbeat
          && !heartbeat.author().equals(from.peer())) {
        receiver = from.peer();
        adversary.send(from, forgery.apply(adversary, message));
      }
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (node.pkiId().equals(receiver)
          && event instanceof Rejected refusal
          && refusal.source().equals(self.toString())) {
        refusals.add(refusal);
      }
    }
  }
}
