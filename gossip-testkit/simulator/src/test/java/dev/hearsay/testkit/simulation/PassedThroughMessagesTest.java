// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Acknowledgement;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Private data and state requests from outside the channel's organizations are passed to
 * subscribers, which decide about them.
 */
class PassedThroughMessagesTest extends SimulatedChannelFixture {

  private static final long SUBSCRIPTION = 2;

  @Test
  void privateDataIsAcknowledgedWhenTheSubscriberAcknowledgesIt() {
    subscribeTo(PrivateDataMessage.class, CHANNEL);

    foreignPeer.send(messages.privateData(7));
    assertThat(acknowledgements(7)).isEmpty();
    target.command(new Command.Acknowledge(arrived(), ""));
    simulation.run(Duration.ofMillis(100));

    assertThat(acknowledgements(7)).containsExactly("");
    assertRejected(foreignPeer);
  }

  @Test
  void rejectionByTheSubscriberIsSentWithItsReason() {
    subscribeTo(PrivateDataMessage.class, CHANNEL);

    foreignPeer.send(messages.privateData(8));
    target.command(new Command.Acknowledge(arrived(), "not for you"));
    simulation.run(Duration.ofMillis(100));

    assertThat(acknowledgements(8)).containsExactly("not for you");
  }

  @Test
  void stateRequestIsPassedToTheSubscriberAndAnswered() {
    subscribeTo(RemoteStateRequest.class, CHANNEL);

    foreignPeer.send(messages.stateRequest(9));
    GossipMessage answer = messages.of(new Content.RemoteStateResponse(List.of()));
    target.command(
        new Command.Respond(
            arrived().from(),
            answer.channel(),
            messages.unsigned(answer),
            Lane.of(answer.content())));
    simulation.run(Duration.ofMillis(100));

    assertThat(foreignPeer.received(Content.RemoteStateResponse.class)).hasSize(1);
    assertRejected(foreignPeer);
  }

  @Test
  void messagesWithoutASubscriberAreRejected() {
    foreignPeer.send(messages.privateData(1));
    foreignPeer.send(messages.of(new Content.RemotePrivateDataRequest(List.of())));
    foreignPeer.send(messages.of(new Content.RemotePrivateDataResponse(List.of())));

    assertThat(rejections(target, idOf(foreignPeer)))
        .hasSize(3)
        .containsOnly(Rejection.NO_SUBSCRIBER);
    assertThat(foreignPeer.isConnected()).isTrue();
  }

  @Test
  void stateRequestFromOutsideTheChannelIsRejected() {
    foreignPeer.send(messages.stateRequest(2));
    foreignPeer.send(messages.of(new Content.RemoteStateResponse(List.of())));

    assertThat(rejections(target, idOf(foreignPeer)))
        .hasSize(2)
        .containsOnly(Rejection.NOT_IN_CHANNEL);
  }

  @Test
  void subscriberOfOneChannelGetsNothingOfAnother() {
    subscribeTo(PrivateDataMessage.class, CHANNEL);

    foreignPeer.send(new ScriptedMessages(simulation, ChannelId.of("elsewhere")).privateData(1));

    assertRejected(foreignPeer, Rejection.UNKNOWN_CHANNEL);
    assertThat(target.replies().passedThrough()).isEmpty();
  }

  @Test
  void privateDataIsNotRelayed() {
    subscribeTo(PrivateDataMessage.class, CHANNEL);
    observer.record();

    foreignPeer.send(messages.privateData(7));

    assertThat(observer.received()).doesNotContain(messages.unsigned(messages.privateData(7)));
  }

  @Test
  void senderGetsTheAcknowledgement() {
    subscribeTo(PrivateDataMessage.class, CHANNEL);
    long ticket = publisher.command(toTarget(messages.privateData(0)));
    await(() -> !target.replies().passedThrough().isEmpty());

    target.command(new Command.Acknowledge(arrived(), ""));
    await(() -> publisher.replies().to(ticket).isPresent());

    assertThat(publisher.replies().to(ticket))
        .contains(new Reply.Acked(new AckReport(1, new TreeMap<>())));
  }

  @Test
  void privateDataWithoutASubscriberIsRefusedAtOnce() {
    Reply reply = execute(publisher, toTarget(messages.privateData(0)));

    assertThat(reply)
        .isEqualTo(
            new Reply.Acked(
                new AckReport(
                    0, new TreeMap<>(Map.of("this node does not store private data", 1)))));
    assertThat(rejections(target, publisher.pkiId())).contains(Rejection.NO_SUBSCRIBER);
  }

  @Test
  void requestForPrivateDataWithoutASubscriberGetsAnEmptyResponse() {
    GossipMessage request = messages.of(new Content.RemotePrivateDataRequest(List.of()));
    foreignPeer.send(new GossipMessage(7, CHANNEL, request.tag(), request.content()));
    simulation.run(Duration.ofMillis(100));

    assertThat(foreignPeer.received())
        .contains(
            new GossipMessage(
                7, CHANNEL, Tag.CHAN_ONLY, new Content.RemotePrivateDataResponse(List.of())));
  }

  @Test
  void privateDataIsRefusedOnceEverySubscriberHasDeclinedIt() {
    subscribeToEverything(SUBSCRIPTION);
    subscribeToEverything(SUBSCRIPTION + 1);
    foreignPeer.send(messages.privateData(7));

    decline();
    assertThat(acknowledgements(7)).isEmpty();
    decline();

    assertThat(acknowledgements(7)).containsExactly("this node does not store private data");
    assertRejected(foreignPeer, Rejection.NO_SUBSCRIBER);
  }

  @Test
  void onlyAMessageThatEverySubscriberDeclinesIsRejectedAlthoughAllNoncesAreZero() {
    subscribeToEverything(SUBSCRIPTION);
    subscribeToEverything(SUBSCRIPTION + 1);
    ReceivedMessage first = sendWithoutNonce(1);
    ReceivedMessage copy = sendWithoutNonce(1);
    ReceivedMessage second = sendWithoutNonce(2);
    ReceivedMessage unwanted = sendWithoutNonce(3);

    List.of(first, copy, second, unwanted).forEach(this::decline);
    assertRejected(foreignPeer);
    decline(unwanted);

    assertRejected(foreignPeer, Rejection.NO_SUBSCRIBER);
    assertThat(acknowledgements(0)).hasSize(1);
  }

  @Test
  void eachOfTwoIdenticalMessagesIsRefusedIfBothAreDeclined() {
    subscribeToEverything(SUBSCRIPTION);

    List.of(sendWithoutNonce(1), sendWithoutNonce(1)).forEach(this::decline);

    assertThat(acknowledgements(0)).hasSize(2);
  }

  private ReceivedMessage sendWithoutNonce(int transaction) {
    foreignPeer.send(messages.of(messages.privateData(transaction).content()));
    return lastOffered();
  }

  @Test
  void nodeServesItsBlocksAlthoughASubscriberSeesTheRequest() {
    subscribeToEverything(SUBSCRIPTION);
    execute(target, new Command.Gossip(channel.block(1)));

    requestBlockOne();

    assertThat(mallory.received(Content.RemoteStateResponse.class))
        .singleElement()
        .satisfies(response -> assertThat(response.payloads()).hasSize(1));
  }

  @Test
  void nodeLeavesRequestsToASubscriberThatNamesTheirType() {
    subscribeTo(RemoteStateRequest.class, CHANNEL);
    execute(target, new Command.Gossip(channel.block(1)));

    requestBlockOne();

    assertThat(mallory.received(Content.RemoteStateResponse.class)).isEmpty();
  }

  @Test
  void emptyResponseWaitsUntilTheSubscriberDeclinesTheRequest() {
    subscribeToEverything(SUBSCRIPTION);

    requestBlockOne();
    assertThat(mallory.received(Content.RemoteStateResponse.class)).isEmpty();
    decline();

    assertThat(mallory.received(Content.RemoteStateResponse.class))
        .containsExactly(new Content.RemoteStateResponse(List.of()));
  }

  @Test
  void declinedRequestFromOutsideTheChannelGetsNoResponse() {
    subscribeToEverything(SUBSCRIPTION);
    foreignPeer.send(messages.stateRequest(2));

    decline();

    assertThat(foreignPeer.received(Content.RemoteStateResponse.class)).isEmpty();
  }

  private void requestBlockOne() {
    mallory.send(messages.of(new RemoteStateRequest(1, 1)));
    simulation.run(Duration.ofMillis(100));
  }

  private void subscribeToEverything(long subscription) {
    target.command(new Command.SubscribePassThrough(subscription, Interest.EVERYTHING));
  }

  private ReceivedMessage lastOffered() {
    return target.replies().passedThrough().stream()
        .filter(message -> Command.Decline.appliesTo(message.content()))
        .toList()
        .getLast();
  }

  private void decline() {
    decline(lastOffered());
  }

  private void decline(ReceivedMessage message) {
    target.command(new Command.Decline(message));
    simulation.run(Duration.ofMillis(100));
  }

  private Command toTarget(GossipMessage message) {
    PeerAddress address = new PeerAddress(target.pkiId(), target.self().internalEndpoint());
    return new Command.SendByCriteria(
        message, 0, List.of(address), ChannelId.NONE, 1, 1, Duration.ofSeconds(3));
  }

  private void subscribeTo(Class<? extends Content> kind, ChannelId where) {
    target.command(
        new Command.SubscribePassThrough(SUBSCRIPTION, new Interest(List.of(kind), where)));
  }

  private ReceivedMessage arrived() {
    return target.replies().passedThrough().getLast();
  }

  private List<String> acknowledgements(long nonce) {
    return foreignPeer.received().stream()
        .filter(message -> message.nonce() == nonce && message.content() instanceof Acknowledgement)
        .map(message -> ((Acknowledgement) message.content()).error())
        .toList();
  }
}
