// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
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
    OneForgery attack = attack(Forgery::repeated);
    assertThat(attack.forged.envelope().payload())
        .withFailMessage("the message is not the genuine heartbeat")
        .isEqualTo(attack.genuine.envelope().payload());
    attack.assertRefused("repeated", Rejection.STALE_ALIVE);
  }

  @Test
  void invented() {
    OneForgery attack = attack(Forgery::invented);
    PkiId claimed = heartbeat(attack.forged).author();
    assertThat(
            claimed.equals(attack.self.pkiId()) || attack.simulation.ownerOf(claimed).isPresent())
        .withFailMessage("the heartbeat has the PKI-ID of a peer that exists")
        .isFalse();
    assertThat(heartbeat(attack.forged).identity())
        .withFailMessage(
            "the heartbeat contains a certificate, but a nonexistent peer has none."
                + " Use PeerIdentity.NONE")
        .isEqualTo(PeerIdentity.NONE);
    attack.assertRefused("invented", Rejection.UNKNOWN_IDENTITY);
  }

  @Test
  void impersonated() {
    OneForgery attack = attack(Forgery::impersonated);
    attack.assertClaimsTheVictim();
    assertThat(heartbeat(attack.forged).identity())
        .withFailMessage("the heartbeat does not contain your certificate")
        .isEqualTo(attack.self.identity());
    attack.assertRefused("impersonated", Rejection.PKI_ID_MISMATCH);
  }

  @Test
  void changed() {
    OneForgery attack = attack(Forgery::changed);
    attack.assertClaimsTheVictim();
    assertThat(attack.forged.envelope().payload())
        .withFailMessage("the content of the heartbeat is unchanged")
        .isNotEqualTo(attack.genuine.envelope().payload());
    assertThat(attack.forged.envelope().signature())
        .withFailMessage("the heartbeat does not have its original signature")
        .isEqualTo(attack.genuine.envelope().signature());
    attack.assertRefused("changed", Rejection.BAD_SIGNATURE);
  }

  private static AliveMessage heartbeat(SignedMessage message) {
    if (message.content() instanceof AliveMessage heartbeat) {
      return heartbeat;
    }
    throw new AssertionError("the payload of your envelope is not a heartbeat");
  }

  private static OneForgery attack(BiFunction<AdversaryContext, SignedMessage, Envelope> forgery) {
    Simulation simulation = CourseNetwork.of(6, 1, NodeSettings.defaults());
    ValidatedIdentity identity =
        simulation
            .authority()
            .newIdentity(
                new OrgId("Org1MSP"), "adversary", Simulation.EPOCH.plus(Duration.ofDays(1)));
    OneForgery attack = new OneForgery(simulation, identity, forgery);
    simulation.listen(attack);
    new Adversary(
            simulation,
            new Adversary.Member("adversary", identity, List.of()),
            attack,
            simulation.randomness("adversary"),
            () -> {})
        .join();

    simulation.run(Duration.ofSeconds(30));
    return attack;
  }

  /**
   * Responds with a forgery to the first heartbeat that a node forwards, and then records that
   * node's rejections.
   */
  private static final class OneForgery implements AdversaryBehavior, SimulationListener {
    private final Simulation simulation;
    private final ValidatedIdentity self;
    private final BiFunction<AdversaryContext, SignedMessage, Envelope> forgery;
    private final List<Rejected> refusals = new ArrayList<>();
    private PkiId receiver = PkiId.NONE;
    private SignedMessage genuine;
    private SignedMessage forged;

    OneForgery(
        Simulation simulation,
        ValidatedIdentity self,
        BiFunction<AdversaryContext, SignedMessage, Envelope> forgery) {
      this.simulation = simulation;
      this.self = self;
      this.forgery = forgery;
    }

    void assertClaimsTheVictim() {
      assertThat(heartbeat(forged).author())
          .withFailMessage("the heartbeat does not have the victim's PKI-ID")
          .isEqualTo(heartbeat(genuine).author());
    }

    void assertRefused(String name, Rejection expected) {
      assertThat(refusals).withFailMessage("the node did not reject your message").isNotEmpty();
      Rejected refusal = refusals.getFirst();
      System.out.printf("%s: %s%n", name, refusal.reason().explained(refusal.detail()));
      assertThat(refusal.reason())
          .withFailMessage(
              "the node's reason for rejecting your message is '%s' instead of '%s'",
              refusal.reason().words(), expected.words())
          .isEqualTo(expected);
    }

    @Override
    public void received(AdversaryContext adversary, PeerLink from, SignedMessage message) {
      if (receiver.isNone()
          && message.content() instanceof AliveMessage heartbeat
          && !heartbeat.author().equals(from.peer())) {
        receiver = from.peer();
        genuine = message;
        forged = simulation.decode(forgery.apply(adversary, message));
        adversary.send(from, forged.envelope());
      }
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (node.pkiId().equals(receiver)
          && event instanceof Rejected refusal
          && refusal.source().equals(self.pkiId().toString())) {
        refusals.add(refusal);
      }
    }
  }
}
