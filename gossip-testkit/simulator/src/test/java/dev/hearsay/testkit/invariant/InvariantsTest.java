// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static dev.hearsay.testkit.invariant.InvariantFixture.BLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.DeathCause;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.trust.SigningQueue;
import dev.hearsay.testkit.simulation.SentMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each invariant reports what violates it, and nothing else. */
class InvariantsTest {

  private final InvariantFixture fixture = new InvariantFixture();

  @Test
  void deliveryOfABlockThatNoOrdererCreatedIsAViolation() {
    Invariant invariant = new OnlyVerifiedIsDelivered(fixture, fixture.reporter());

    invariant.delivered(fixture.node, 1, fixture.delivery(1, BLOCK));
    fixture.assertNoViolation();

    invariant.delivered(fixture.node, 1, fixture.delivery(1, "another block"));
    fixture.assertOneViolation(invariant);
  }

  @Test
  void secondDeliveryToTheSameSubscriberIsAViolationUnlessTheNodeRestarted() {
    Invariant invariant = new DeliveredOnce(fixture.reporter());

    invariant.delivered(fixture.node, 1, fixture.delivery(1, BLOCK));
    invariant.delivered(fixture.node, 2, fixture.delivery(1, BLOCK));
    invariant.started(fixture.node);
    invariant.delivered(fixture.node, 1, fixture.delivery(1, BLOCK));
    fixture.assertNoViolation();

    invariant.delivered(fixture.node, 1, fixture.delivery(1, BLOCK));
    fixture.assertOneViolation(invariant);
  }

  @Test
  void theBlockAfterAWithdrawnOneIsNoSecondDelivery() {
    Invariant invariant = new DeliveredOnce(fixture.reporter());
    ChannelMessage wrong = fixture.delivery(3, "of a fork");
    ChannelMessage right = fixture.delivery(3, BLOCK);

    invariant.told(fixture.node, new Output.Delivered(1, wrong));
    invariant.told(
        fixture.node,
        new Output.OfBlocks(1, right.channel(), new BlockEvent.Withdrawn(new BlockRange(3, 5))));
    invariant.told(fixture.node, new Output.Delivered(1, right));
    fixture.assertNoViolation();

    invariant.told(fixture.node, new Output.Delivered(1, right));
    fixture.assertOneViolation(invariant);
  }

  @Test
  void declaringARunningNodeDeadIsAViolationUnlessAFaultAffectsIt() {
    NoFalseDeaths invariant = new NoFalseDeaths(fixture.simulation, fixture, fixture.reporter());
    fixture.neighbour.start();
    MemberDead death = new MemberDead(fixture.neighbour.pkiId(), Endpoint.NONE, DeathCause.SILENT);

    fixture.affected.add(fixture.neighbour.name());
    invariant.emitted(fixture.node, death);
    assertThat(invariant.count()).isZero();

    fixture.affected.clear();
    invariant.emitted(fixture.node, death);
    fixture.assertOneViolation(invariant);
    assertThat(invariant.count()).isEqualTo(1);
  }

  @Test
  void reportedDeathThatNoAffectedNodeCouldHaveReportedIsAViolation() {
    NoFalseDeaths invariant = new NoFalseDeaths(fixture.simulation, fixture, fixture.reporter());
    fixture.neighbour.start();

    invariant.emitted(
        fixture.node,
        new MemberDead(fixture.neighbour.pkiId(), Endpoint.NONE, DeathCause.REPORTED));

    fixture.assertOneViolation(invariant);
  }

  @Test
  void tableLargerThanItsBoundIsAViolation() {
    SizesAreBounded invariant = new SizesAreBounded(fixture.reporter());

    invariant.check("node", new ResourceUsage("links", 7, 7));
    fixture.assertNoViolation();

    invariant.check("node", new ResourceUsage("links", 8, 7));
    fixture.assertOneViolation(invariant);
  }

  @Test
  void signingAnOlderAliveMessageIsAViolationUnlessTheNodeRestarted() {
    Invariant invariant = new AliveTimestampsIncrease(fixture.reporter());

    invariant.stepped(fixture.node, signedAlive(5, 1));
    invariant.stepped(fixture.node, signedAlive(5, 2));
    invariant.started(fixture.node);
    invariant.stepped(fixture.node, signedAlive(4, 1));
    invariant.stepped(fixture.node, signedAlive(6, 1));
    assertThat(fixture.violations()).as("a greater incarnation is allowed at any time").isEmpty();

    invariant.stepped(fixture.node, signedAlive(4, 2));
    fixture.assertOneViolation(invariant);
  }

  private Content alive(long incarnation, long sequence) {
    return new Content.AliveMessage(
        new Content.Member(Endpoint.NONE, Bytes.EMPTY, fixture.node.pkiId()),
        new PeerTime(incarnation, sequence),
        PeerIdentity.NONE);
  }

  private Input signedAlive(long incarnation, long sequence) {
    GossipMessage message = GossipMessage.of(alive(incarnation, sequence));
    return new Input.MessageSigned(
        new SigningQueue.Signed(1, new SignedMessage(fixture.envelope(message), message)));
  }

  private SentMessage sentByAuthor(Content content) {
    return fixture.sent(fixture.node, fixture.neighbour, content);
  }

  private SentMessage relayed(Content content) {
    return fixture.sent(fixture.neighbour, fixture.foreigner, content);
  }

  @Test
  void relayingAMessageThatItsAuthorNeverSentIsAViolation() {
    Invariant invariant = new OnlyVerifiedIsRelayed(fixture.simulation, fixture.reporter());

    invariant.sent(sentByAuthor(alive(1, 1)));
    invariant.sent(relayed(alive(1, 1)));
    fixture.assertNoViolation();

    invariant.sent(relayed(alive(1, 2)));
    fixture.assertOneViolation(invariant);
  }

  /** A node that was paused may answer with messages that are older than those remembered. */
  @Test
  void relayingAMessageOlderThanThoseRememberedIsNoViolation() {
    Invariant invariant = new OnlyVerifiedIsRelayed(fixture.simulation, fixture.reporter());
    int last = OnlyVerifiedIsRelayed.REMEMBERED + 1;
    for (int sequence = 1; sequence <= last; sequence++) {
      invariant.sent(sentByAuthor(alive(1, sequence)));
    }

    invariant.sent(relayed(alive(1, 1)));
    fixture.assertNoViolation();

    invariant.sent(relayed(alive(1, last + 1)));
    fixture.assertOneViolation(invariant);
  }

  @Test
  void stateInfoIsRememberedHoweverManyAliveMessagesFollow() {
    Invariant invariant = new OnlyVerifiedIsRelayed(fixture.simulation, fixture.reporter());
    Content state =
        new Content.StateInfo(
            new PeerTime(1, 1),
            fixture.node.pkiId(),
            Bytes.EMPTY,
            new Content.Properties(1, false, List.of()));

    invariant.sent(sentByAuthor(state));
    for (int sequence = 0; sequence < 2 * OnlyVerifiedIsRelayed.REMEMBERED; sequence++) {
      invariant.sent(sentByAuthor(alive(1, sequence)));
    }

    invariant.sent(relayed(state));
    fixture.assertNoViolation();
  }

  @Test
  void relayingAnAliveMessageTwiceToOnePeerIsAViolationUnlessALinkClosed() {
    Invariant invariant = new NoStaleRelay(fixture.reporter());
    GossipEvent closed =
        new GossipEvent.LinkClosed(LinkId.outbound(1), fixture.foreigner.pkiId(), "FAILED");

    invariant.sent(relayed(alive(1, 1)));
    invariant.sent(relayed(alive(1, 2)));
    invariant.emitted(fixture.neighbour, closed);
    invariant.sent(relayed(alive(1, 2)));
    fixture.assertNoViolation();

    invariant.sent(relayed(alive(1, 2)));
    fixture.assertOneViolation(invariant);
  }

  @Test
  void acceptingAResponseTwiceOrWithoutARequestIsAViolation() {
    Invariant invariant = new ResponsesAreSolicited(fixture.reporter());
    GossipEvent rejected = new GossipEvent.Rejected(Rejection.UNSOLICITED, "neighbour", "");
    Content request = new Content.MembershipRequest(fixture.envelope(alive(1, 1)), List.of());
    invariant.started(fixture.node);
    invariant.sent(fixture.sent(fixture.node, fixture.neighbour, GossipMessage.of(7, request)));

    receiveResponse(invariant, 7);
    receiveResponse(invariant, 7, rejected);
    receiveResponse(invariant, 8, rejected);
    fixture.assertNoViolation();

    receiveResponse(invariant, 8);
    fixture.assertOneViolation(invariant);
    GossipEvent staleElement = new GossipEvent.Rejected(Rejection.STALE_ALIVE, "neighbour", "");
    receiveResponse(invariant, 7, staleElement);
    assertThat(fixture.violations()).hasSize(2);
  }

  /** The first message on a link is verified as a handshake, whatever it is. */
  @Test
  void responseThatIsTheFirstMessageOnALinkIsNotAccepted() {
    Invariant invariant = new ResponsesAreSolicited(fixture.reporter());
    invariant.started(fixture.node);

    invariant.stepped(fixture.node, response(7));

    fixture.assertNoViolation();
  }

  private void receiveResponse(Invariant invariant, long nonce, GossipEvent... events) {
    invariant.emitted(
        fixture.node,
        new GossipEvent.MessageReceived(fixture.neighbour.pkiId(), Lane.MEMBERSHIP, 100));
    List.of(events).forEach(event -> invariant.emitted(fixture.node, event));
    invariant.stepped(fixture.node, response(nonce));
  }

  private Input response(long nonce) {
    return fixture.arrival(
        GossipMessage.of(nonce, new Content.MembershipResponse(List.of(), List.of())));
  }

  @Test
  void anyOutputAfterAStopIsAViolation() {
    Invariant invariant = new NoOutputAfterStop(fixture.reporter());

    invariant.sent(sentByAuthor(new Content.Empty()));
    invariant.stepped(fixture.node, new Input.Commanded(0, new Input.Command.Stop()));
    fixture.assertNoViolation();

    invariant.sent(sentByAuthor(new Content.Empty()));
    fixture.assertOneViolation(invariant);
    invariant.emitted(fixture.node, new GossipEvent.HiddenFromOtherOrgs());
    invariant.told(fixture.node, new Output.Delivered(1, fixture.delivery(1, BLOCK)));
    assertThat(fixture.violations()).hasSize(3);

    invariant.started(fixture.node);
    invariant.sent(sentByAuthor(new Content.Empty()));
    assertThat(fixture.violations()).hasSize(3);
  }
}
