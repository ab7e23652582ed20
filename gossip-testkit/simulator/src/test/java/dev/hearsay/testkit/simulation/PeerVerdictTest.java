// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.routing.PushSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests what waits for a peer's verdict after the application has applied an update. */
final class PeerVerdictTest {

  private enum Verdict {
    READER,
    UNKNOWN,
    EXCLUDED
  }

  private static final Duration LONGER_THAN_A_RETRY = Duration.ofSeconds(6);
  private static final Duration MOMENT = Duration.ofMillis(100);

  private final Simulation simulation =
      Networks.empty(
          SimulationSettings.of(1)
              .withNode(
                  NodeSettings.defaults().with(PushSettings.defaults().withStrategy("flood"))));
  private final SimulatedNode sender = simulation.add("sender", ORG1);
  private final SimulatedNode suspect = simulation.add("suspect", ORG1);
  private final SimulatedNode other = simulation.add("other", ORG1);
  private final SimulatedChannel channel;

  /** The nonces of the application's messages that the sender has sent to the suspect. */
  private final List<Long> sent = new ArrayList<>();

  private Verdict verdict = Verdict.READER;

  PeerVerdictTest() {
    List<SimulatedNode> nodes = List.of(sender, suspect, other);
    for (SimulatedNode node : List.of(sender, other)) {
      node.wrapCrypto(crypto ->
          new ForwardingCryptoService(crypto) {
            @Override
            public boolean verifyByChannel(
                ChannelId name, PeerIdentity author, Bytes signature, Bytes message) {
              return admits(author) && super.verifyByChannel(name, author, signature, message);
            }

            @Override
            public boolean isReader(ChannelId name, ConnectionInfo peer) {
              return admits(peer.peer().identity()) && super.isReader(name, peer);
            }
          });
    }
    nodes.forEach(SimulatedNode::start);
    simulation.bootstrap(suspect, sender);
    simulation.bootstrap(other, sender);
    channel = SimulatedChannel.form(simulation, nodes, Duration.ofMinutes(1));
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage message) {
            if (message.receiver().equals(suspect.name())
                && message.content() instanceof Content.RemotePrivateDataResponse) {
              sent.add(message.message().message().nonce());
            }
          }
        });
  }

  private boolean admits(PeerIdentity peer) {
    if (!peer.equals(suspect.identity().identity())) {
      return true;
    }
    if (verdict == Verdict.UNKNOWN) {
      throw new AdapterException("the adapter has no verdict");
    }
    return verdict == Verdict.READER;
  }

  /** Applies an update under which the suspect cannot be verified yet. */
  private void update() {
    verdict = Verdict.UNKNOWN;
    sender.command(new Command.JoinChannel(channel.config(2)));
    other.command(new Command.JoinChannel(channel.config(2)));
    simulation.run(MOMENT);
  }

  private void decide(Verdict decided) {
    verdict = decided;
    simulation.run(LONGER_THAN_A_RETRY);
  }

  private static GossipMessage message(long nonce) {
    Content content = new Content.RemotePrivateDataResponse(List.of());
    return new GossipMessage(nonce, CHANNEL, TagRules.tagFor(content), content);
  }

  private Envelope envelope(long nonce) {
    return simulation.unsigned(message(nonce)).envelope();
  }

  private List<PeerAddress> suspectOnly() {
    return List.of(new PeerAddress(suspect.pkiId(), suspect.self().internalEndpoint()));
  }

  private void send(long nonce) {
    sender.command(new Command.Send(CHANNEL, envelope(nonce), Lane.BLOCKS, suspectOnly()));
  }

  private long sendByCriteria(Duration timeout) {
    return sender.command(
        new Command.SendByCriteria(message(0), 10, suspectOnly(), CHANNEL, 1, 1, timeout));
  }

  /** Returns the connection on which the sender has received a request from the suspect. */
  private ConnectionInfo request() {
    Content content = new Content.RemotePrivateDataRequest(List.of());
    sender.command(
        new Command.SubscribePassThrough(2, new Interest(List.of(content.getClass()), CHANNEL)));
    suspect.command(
        new Command.Send(
            CHANNEL,
            simulation
                .unsigned(new GossipMessage(1, CHANNEL, TagRules.tagFor(content), content))
                .envelope(),
            Lane.BLOCKS,
            List.of(new PeerAddress(sender.pkiId(), sender.self().internalEndpoint()))));
    simulation.run(MOMENT);
    return sender.replies().passedThrough().getFirst().from();
  }

  @Test
  void honestPeerGetsEverythingInOrderAfterItsVerdictAndOthersDoNotWait() {
    ConnectionInfo from = request();
    update();
    send(1);
    sender.command(new Command.Respond(from, CHANNEL, envelope(2), Lane.BLOCKS));
    send(3);
    channel.publish(sender, 1);
    simulation.run(MOMENT);
    assertThat(blocksAt(other)).containsExactly(1L);

    decide(Verdict.UNKNOWN);
    assertThat(sent).isEmpty();
    assertThat(blocksAt(suspect)).isEmpty();
    assertThat(Networks.peersOf(sender)).contains(suspect.pkiId());

    decide(Verdict.READER);
    assertThat(sent).containsExactly(1L, 2L, 3L);
    assertThat(blocksAt(suspect)).containsExactly(1L);
  }

  @Test
  void excludedPeerGetsNothingUntilItIsReadmitted() {
    ConnectionInfo from = request();
    update();
    send(1);
    long ticket = sendByCriteria(Duration.ofMinutes(1));
    channel.publish(sender, 1);
    decide(Verdict.EXCLUDED);
    send(2);
    sender.command(new Command.Respond(from, CHANNEL, envelope(3), Lane.BLOCKS));
    simulation.run(MOMENT);

    assertThat(sent).isEmpty();
    assertThat(blocksAt(suspect)).isEmpty();
    assertThat(sender.replies().to(ticket)).containsInstanceOf(Reply.Acked.class);
    assertThat(Networks.rejections(sender)).contains(Rejection.NOT_ELIGIBLE);

    decide(Verdict.READER);
    send(4);
    simulation.run(LONGER_THAN_A_RETRY);
    assertThat(sent).containsExactly(4L);
    assertThat(blocksAt(suspect)).containsExactly(1L);
  }

  @Test
  void waitForAVerdictCountsTowardTheTimeout() {
    update();
    long ticket = sendByCriteria(MOMENT);
    simulation.run(MOMENT.plusMillis(1));

    assertThat(sender.replies().to(ticket)).containsInstanceOf(Reply.Acked.class);
    decide(Verdict.READER);
    assertThat(sent).isEmpty();
  }

  @Test
  void blocksThatExceedTheLimitAreDroppedAndFetchedLater() {
    update();
    for (long number = 1; number <= 12; number++) {
      sender.command(new Command.Gossip(channel.block(number, 2_000_000)));
      simulation.run(MOMENT);
    }
    assertThat(Networks.rejections(sender)).contains(Rejection.LANE_FULL);

    decide(Verdict.READER);
    assertThat(simulation.runUntil(() -> blocksAt(suspect).size() == 12, Duration.ofMinutes(1)))
        .isPresent();
    assertThat(blocksAt(suspect))
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 12).boxed().toList());
  }

  @Test
  void subscriberThatNeverAppliesAnUpdateKeepsSharingBlocks() {
    Bytes block =
        simulation
            .authority()
            .newOrderedBlock(CHANNEL, 3, Bytes.EMPTY, new OrgId("OrdererMSP"), 2, Bytes.EMPTY);
    sender.command(new Command.UpdateLedgerHeight(CHANNEL, 1));
    sender.command(simulation.gossip(CHANNEL, 3, block));
    simulation.run(MOMENT);

    assertThat(blocksAt(other)).containsExactly(3L);
  }
}
