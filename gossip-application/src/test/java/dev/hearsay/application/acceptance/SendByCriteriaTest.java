// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.ObservedNetwork.QUICK;
import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.internal;
import static dev.hearsay.application.acceptance.RunningNodes.ofChannel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.NotEnoughAcksException;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Acknowledged messages with several possible recipients. */
@Timeout(300)
class SendByCriteriaTest {

  private static final GossipMessage SECRET =
      ofChannel(
          new Content.PrivateDataMessage(
              new Content.PrivatePayload(
                  "prices", "cars", "tx1", Bytes.utf8("9,500"), 1, Bytes.EMPTY)));

  @AutoClose private final ObservedNetwork network = new ObservedNetwork();
  private final List<GossipService> group =
      network.startChannel(QUICK, "alice", "bob", "carol", "dave");
  private final GossipService alice = group.getFirst();
  private final List<GossipService> peers = group.subList(1, group.size());

  @Test
  void sendSucceedsWhenAllRequiredPeersAcknowledge() {
    peers.forEach(peer -> answer(peer, ""));

    assertThat(send(SendCriteria.of(TIMEOUT, 3, 3)).successes()).isEqualTo(3);
  }

  @Test
  void sendFailsWithTheErrorsOfThePeersThatRefuse() {
    answer(peers.get(0), "");
    answer(peers.get(1), "disk full");
    answer(peers.get(2), "disk full");

    assertThatThrownBy(() -> send(SendCriteria.of(TIMEOUT, 2, 3)))
        .isInstanceOfSatisfying(
            NotEnoughAcksException.class,
            failure ->
                assertThat(failure.report().failures()).containsExactly(entry("disk full", 2)));
  }

  @Test
  void everySilentPeerCountsAsATimeout() {
    peers.forEach(SendByCriteriaTest::subscribe);

    assertThatThrownBy(() -> send(SendCriteria.of(Duration.ofMillis(20), 1, 3)))
        .isInstanceOfSatisfying(
            NotEnoughAcksException.class,
            failure ->
                assertThat(failure.report().failures()).containsExactly(entry("timed out", 3)));
  }

  @Test
  void onlyPeersThatMatchTheFilterReceiveTheMessage() {
    peers.forEach(peer -> answer(peer, ""));

    send(
        SendCriteria.of(TIMEOUT, 0, 3)
            .matching(peer -> !peer.internalEndpoint().equals(internal("carol"))));

    assertThat(recipients()).containsExactlyInAnyOrder("bob", "dave");
  }

  @Test
  void noMoreThanMaxPeersReceiveTheMessage() {
    peers.forEach(peer -> answer(peer, ""));

    send(SendCriteria.of(TIMEOUT, 0, 1));

    assertThat(recipients()).hasSize(1);
  }

  @Test
  void criteriaThatCannotBeMetAreRejected() {
    assertThatThrownBy(() -> send(SendCriteria.of(Duration.ZERO, 0, 3)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("timeout");
    assertThatThrownBy(() -> send(SendCriteria.of(TIMEOUT, 1, 0)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("minAck");
  }

  /** With {@code minAck} 0, this method returns only after every recipient has answered. */
  private AckReport send(SendCriteria criteria) {
    return done(alice.sendByCriteria(SECRET, criteria.in(CHANNEL)));
  }

  private static Subscription<IncomingMessage> subscribe(GossipService peer) {
    return peer.acceptPassThrough(
        MessageFilter.<IncomingMessage>everything().saying(Content.PrivateDataMessage.class));
  }

  private static void answer(GossipService peer, String error) {
    subscribe(peer)
        .consume(message -> {
          var _ = message.acknowledge(error);
        });
  }

  private List<String> recipients() {
    return network.traffic().stream()
        .filter(sent -> sent.content().equals(SECRET.content()))
        .map(ObservedNetwork.Sent::to)
        .toList();
  }
}
