// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.addressOf;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.ofChannel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.NotEnoughAcksException;
import dev.hearsay.application.service.NotEnoughPeersException;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.testkit.contracts.MessageGenerator;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages in the service: gossip, direct messages and subscriptions. */
@Timeout(300)
class ServiceMessagesTest {

  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Content PRIVATE_DATA =
      new Content.PrivateDataMessage(
          new Content.PrivatePayload("c", "ns", "tx", Bytes.utf8("secret"), 1, Bytes.EMPTY));

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final RunningNode alice = nodes.start("alice");
  private final RunningNode bob = nodes.start("bob");

  @BeforeEach
  void connectAll() {
    nodes.joinChannel();
  }

  // ---- gossip

  @Test
  void blockIsDeliveredToOthersAndNotToItsPublisher() throws InterruptedException {
    try (var own = alice.accept(MessageFilter.blocksOf(CHANNEL));
        var others = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      done(alice.gossip(nodes.block(1)));

      ChannelMessage delivered = others.poll(TIMEOUT).orElseThrow();
      assertThat(delivered.channel()).isEqualTo(CHANNEL);
      assertThat(delivered.content()).isEqualTo(nodes.block(1).content());
      assertThat(own.poll(Duration.ZERO)).isEmpty();
    }
  }

  @Test
  void leadershipMessageIsSignedAndDelivered() throws InterruptedException {
    Content leader =
        new Content.LeadershipMessage(alice.selfMembershipInfo().pkiId(), new PeerTime(1, 1), true);
    try (var received =
        bob.accept(
            MessageFilter.<ChannelMessage>everything().saying(Content.LeadershipMessage.class))) {
      done(alice.gossip(ofChannel(leader)));

      assertThat(received.poll(TIMEOUT).orElseThrow().content()).isEqualTo(leader);
    }
  }

  @Test
  void pushedStateInfosAreDelivered() throws InterruptedException {
    try (var received =
        bob.accept(
            MessageFilter.<ChannelMessage>everything()
                .in(CHANNEL)
                .saying(Content.StateInfo.class)
                .where(message ->
                    ((Content.StateInfo) message.content()).properties().ledgerHeight() == 9))) {
      done(alice.updateLedgerHeight(9, CHANNEL));

      assertThat(received.poll(TIMEOUT)).isPresent();
    }
  }

  static Stream<Content> otherContents() {
    return new MessageGenerator(5)
        .oneOfEach().stream()
            .map(GossipMessage::content)
            .filter(content -> !(content instanceof Content.DataMessage))
            .filter(content -> !(content instanceof Content.LeadershipMessage));
  }

  @ParameterizedTest
  @MethodSource("otherContents")
  void contentThatCannotBeGossipedIsRejectedWithItsName(Content content) {
    assertThatThrownBy(() -> alice.gossip(ofChannel(content)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(content.getClass().getSimpleName());
  }

  @Test
  void illegalTagIsRejectedWithItsName() {
    Content block = nodes.block(1).content();

    assertThatThrownBy(() -> alice.gossip(new GossipMessage(0, CHANNEL, Tag.EMPTY, block)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("EMPTY")
        .hasMessageContaining("DataMessage");
    assertThatThrownBy(
            () -> alice.gossip(new GossipMessage(0, ChannelId.NONE, Tag.CHAN_AND_ORG, block)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("channel");
  }

  @Test
  void subscriptionToAContentThatChannelsDoNotDeliverIsRejected() {
    MessageFilter<ChannelMessage> filter =
        MessageFilter.<ChannelMessage>everything().saying(Content.AliveMessage.class);

    assertThatThrownBy(() -> alice.accept(filter))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("AliveMessage");
  }

  // ---- direct messages

  @Test
  void directMessageArrivesAndCanBeAnswered() throws InterruptedException {
    Content request = new Content.RemoteStateRequest(1, 2);
    Content response = new Content.RemoteStateResponse(List.of());
    try (var asked = bob.acceptPassThrough(saying(Content.RemoteStateRequest.class));
        var answered = alice.acceptPassThrough(saying(Content.RemoteStateResponse.class))) {
      done(alice.send(ofChannel(request), addressOf(bob)));

      IncomingMessage incoming = asked.poll(TIMEOUT).orElseThrow();
      assertThat(incoming.content()).isEqualTo(request);
      assertThat(incoming.from().peer().pkiId()).isEqualTo(alice.selfMembershipInfo().pkiId());
      done(incoming.respond(ofChannel(response)));
      assertThat(answered.poll(TIMEOUT).orElseThrow().content()).isEqualTo(response);
    }
  }

  @Test
  void messageWithoutASubscriberIsCounted() {
    done(alice.send(ofChannel(PRIVATE_DATA), addressOf(bob)));

    awaitUntil(() -> nodes.rejections(bob, Rejection.NO_SUBSCRIBER) == 1);
  }

  @Test
  void privateDataIsAcknowledged() {
    try (var pushed = bob.acceptPassThrough(saying(Content.PrivateDataMessage.class))) {
      pushed.consume(message -> done(message.acknowledge("")));

      AckReport report = done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), criteria(1)));

      assertThat(report.toJson()).isEqualTo("{\"successes\":1}");
    }
  }

  @Test
  void acknowledgmentWithoutAnErrorReportsSuccess() {
    try (var pushed = bob.acceptPassThrough(MessageFilter.everything())) {
      pushed.consume(message -> {
        if (message.content().equals(PRIVATE_DATA)) {
          done(message.acknowledge(null));
        }
      });

      assertThat(done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), criteria(1))).successes())
          .isEqualTo(1);
    }
  }

  @Test
  void privateDataThatNoPredicateSelectsIsStillRefused() {
    try (var nothing =
        bob.acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().where(message -> false))) {
      nothing.consume(message -> {});

      assertThatThrownBy(() -> done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), criteria(1))))
          .hasMessageContaining("does not store private data");
    }
  }

  @Test
  void nullInsideAnArgumentIsRejectedWithItsPath() {
    @SuppressWarnings("NullAway") // An application may not use a null checker.
    PeerAddress incomplete = new PeerAddress(addressOf(bob).peer(), null);

    assertThatThrownBy(() -> alice.send(ofChannel(PRIVATE_DATA), addressOf(bob), incomplete))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("peers[1].endpoint must not be null");
  }

  @Test
  void messageThatTheTransportCannotSendIsRejected() {
    RunningNode carol =
        nodes
            .node("carol")
            .ports(
                WrappedPorts.comm(comm ->
                    new ForwardingComm(comm) {
                      @Override
                      public int maxMessageBytes() {
                        return 10_000;
                      }
                    }))
            .start();

    assertThatThrownBy(() -> carol.send(nodes.block(1, 20_000), addressOf(bob)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("at most 10000", "Comm.maxMessageBytes");
  }

  @Test
  void timeoutsOfAnyLengthAreAccepted() throws InterruptedException, TimeoutException {
    Duration forever = ChronoUnit.FOREVER.getDuration();
    try (var blocks = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      assertThat(blocks.poll(Duration.ofSeconds(Long.MIN_VALUE))).isEmpty();

      Await.result(alice.gossip(nodes.block(1)), forever);

      assertThat(blocks.poll(forever)).isPresent();
    }
  }

  @Test
  void negativeAcknowledgementHasTheReasonOfThePeer() {
    try (var pushed = bob.acceptPassThrough(saying(Content.PrivateDataMessage.class))) {
      pushed.consume(message -> done(message.acknowledge("no capacity")));

      assertThatThrownBy(() -> done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), criteria(1))))
          .isInstanceOf(NotEnoughAcksException.class)
          .hasMessageContaining("{\"failures\":{\"no capacity\":1}}");
    }
  }

  @Test
  void missingAcknowledgementFailsAfterTheTimeout() {
    SendCriteria shortTimeout = SendCriteria.of(SHORT, 1, 1).in(CHANNEL);

    try (var _ = bob.acceptPassThrough(saying(Content.PrivateDataMessage.class))) {
      assertThatThrownBy(() -> done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), shortTimeout)))
          .isInstanceOf(NotEnoughAcksException.class)
          .hasMessageContaining("timed out");
    }
  }

  @Test
  void nothingIsSentWithoutEnoughPeers() {
    SendCriteria withoutMatch = criteria(1).matching(member -> false);
    SendCriteria tooManyPeers = SendCriteria.of(SHORT, 2, 2).in(CHANNEL);

    assertThatThrownBy(() -> done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), withoutMatch)))
        .isInstanceOf(NotEnoughPeersException.class)
        .hasMessageContaining("0 peers");
    assertThatThrownBy(() -> done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), tooManyPeers)))
        .isInstanceOf(NotEnoughPeersException.class)
        .hasMessageContaining("1 peers");
    assertThat(nodes.rejections(bob, Rejection.NO_SUBSCRIBER)).isZero();
  }

  @Test
  void sendingToNoPeersSucceeds() {
    SendCriteria noPeers = SendCriteria.of(Duration.ZERO, 0, 0);
    SendCriteria unneeded = SendCriteria.of(SHORT, 0, 3).matching(member -> false);

    assertThat(done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), noPeers)))
        .isEqualTo(AckReport.NOBODY);
    assertThat(done(alice.sendByCriteria(ofChannel(PRIVATE_DATA), unneeded)))
        .isEqualTo(AckReport.NOBODY);
  }

  @Test
  void addressWithoutAPkiIdIsRejected() {
    PeerAddress withoutId = new PeerAddress(PkiId.NONE, Endpoint.of("host", 1));

    assertThatThrownBy(() -> alice.send(ofChannel(PRIVATE_DATA), withoutId))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("host:1");
  }

  // ---- subscribers

  @Test
  void failureOfAConsumerIsReportedAndTheNextBlockFollows() throws InterruptedException {
    LinkedBlockingQueue<Content> consumed = new LinkedBlockingQueue<>();
    try (var blocks = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      blocks.consume(message -> {
        if (message.content().equals(nodes.block(1).content())) {
          throw new IllegalArgumentException("not this one");
        }
        consumed.add(message.content());
      });

      done(alice.gossip(nodes.block(1)));
      done(alice.gossip(nodes.block(2)));

      assertThat(consumed.poll(20, TimeUnit.SECONDS)).isEqualTo(nodes.block(2).content());
      awaitUntil(() -> failures(bob) == 1);
    }
  }

  @Test
  void predicateRunsOnTheThreadOfTheReader() throws InterruptedException {
    Thread reader = Thread.currentThread();
    LinkedBlockingQueue<Thread> seen = new LinkedBlockingQueue<>();
    MessageFilter<ChannelMessage> filter =
        MessageFilter.blocksOf(CHANNEL).where(message -> seen.add(Thread.currentThread()));
    try (Subscription<ChannelMessage> blocks = bob.accept(filter)) {
      done(alice.gossip(nodes.block(1)));

      assertThat(blocks.poll(TIMEOUT)).isPresent();
    }
    assertThat(seen).containsExactly(reader);
  }

  private static MessageFilter<IncomingMessage> saying(Class<? extends Content> content) {
    return MessageFilter.<IncomingMessage>everything().saying(content);
  }

  private static SendCriteria criteria(int minAck) {
    return SendCriteria.of(TIMEOUT, minAck, 3).in(CHANNEL);
  }

  private long failures(RunningNode node) {
    return nodes.eventsOf(node).count(GossipEvent.SubscriberFailed.class);
  }

  @Test
  void fetchFailsWhenThePeerStopsWithoutResponding() throws InterruptedException {
    try (var requests =
        bob.acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(Content.RemoteStateRequest.class))) {
      var fetch =
          alice.fetchBlocks(
              CHANNEL, bob.selfMembershipInfo().address(), new Content.RemoteStateRequest(1, 1));
      assertThat(requests.poll(TIMEOUT)).isPresent();

      bob.close();

      assertThat(fetch)
          .failsWithin(TIMEOUT)
          .withThrowableThat()
          .withMessageContaining("no link to peer");
    }
  }
}
