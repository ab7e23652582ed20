// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.ObservedNetwork.ORG2;
import static dev.hearsay.application.acceptance.ObservedNetwork.PULLING_OFTEN;
import static dev.hearsay.application.acceptance.ObservedNetwork.channel;
import static dev.hearsay.application.acceptance.ObservedNetwork.eventually;
import static dev.hearsay.application.acceptance.ObservedNetwork.join;
import static dev.hearsay.application.acceptance.ObservedNetwork.member;
import static dev.hearsay.application.acceptance.ObservedNetwork.read;
import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.internal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A channel of two organizations, each of which has a node without an external endpoint. */
@Timeout(300)
class TwoOrganizationsTest {

  @AutoClose private final ObservedNetwork network = new ObservedNetwork();
  private final GossipService anchor1 = network.startVisible("anchor1", ORG);
  private final GossipService hidden1 = network.start("hidden1");
  private final GossipService anchor2 =
      network.node("anchor2").org(ORG2).withExternalEndpoint().settings(PULLING_OFTEN).start();
  private final GossipService visible2 = network.startVisible("visible2", ORG2);
  private final GossipService hidden2 = network.node("hidden2").org(ORG2).start();

  @BeforeEach
  void joinChannel() {
    join(
        channel(CHANNEL, member(ORG, "anchor1"), member(ORG2, "anchor2")),
        List.of(anchor1, anchor2, hidden1, visible2, hidden2));
    awaitInChannel(anchor1, hidden1, anchor2, visible2);
    awaitInChannel(anchor2, hidden2, visible2, anchor1);
    awaitInChannel(visible2, hidden2, anchor2, anchor1);
    awaitInChannel(hidden1, anchor1);
    awaitInChannel(hidden2, anchor2, visible2);
  }

  @Test
  void nodesOfDifferentOrganizationsMeetOnlyIfBothHaveExternalEndpoints() {
    assertThat(peersOf(anchor1))
        .containsExactlyInAnyOrderElementsOf(ids(hidden1, anchor2, visible2));
    assertThat(peersOf(visible2))
        .containsExactlyInAnyOrderElementsOf(ids(hidden2, anchor2, anchor1));
    assertThat(peersOf(hidden1)).containsExactlyInAnyOrderElementsOf(ids(anchor1));
    assertThat(peersOf(hidden2)).containsExactlyInAnyOrderElementsOf(ids(anchor2, visible2));
  }

  @Test
  void internalEndpointsAreKnownOnlyWithinAnOrganization() {
    eventually(() ->
        assertThat(anchor1.peers())
            .extracting(NetworkMember::internalEndpoint)
            .containsExactlyInAnyOrder(internal("hidden1"), Endpoint.NONE, Endpoint.NONE));
    eventually(() ->
        assertThat(visible2.peers())
            .extracting(NetworkMember::internalEndpoint)
            .containsExactlyInAnyOrder(internal("anchor2"), internal("hidden2"), Endpoint.NONE));
  }

  @Test
  void blockIsNotPushedToAnotherOrganization() throws InterruptedException {
    var blocks = hidden1.accept(MessageFilter.blocksOf(CHANNEL));

    // Once the second block has arrived, every push of the first block has been sent.
    for (long number = 1; number <= 2; number++) {
      network.publish(anchor1, CHANNEL, number);
      assertThat(read(blocks, 1)).containsExactly(number);
    }

    assertThat(network.blocksSentTo("anchor2", CHANNEL)).isEmpty();
    assertThat(network.blocksSentTo("visible2", CHANNEL)).isEmpty();
  }

  /** Unlike in Fabric, state transfer is part of the service, and the tag does not restrict it. */
  @Test
  void blockReachesAnotherOrganizationOnceItsPublisherReportsTheNewHeight()
      throws InterruptedException {
    var blocks = anchor2.accept(MessageFilter.blocksOf(CHANNEL));
    Content block = network.nodes().block(1).content();
    done(anchor1.gossip(new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, block)));

    done(anchor1.updateLedgerHeight(2, CHANNEL));

    assertThat(blocks.poll(TIMEOUT).orElseThrow().content()).isEqualTo(block);
  }

  private static void awaitInChannel(GossipService node, GossipService... peers) {
    eventually(() ->
        assertThat(node.peersOfChannel(CHANNEL))
            .extracting(peer -> peer.member().pkiId())
            .containsAll(ids(peers)));
  }

  private static List<PkiId> peersOf(GossipService node) {
    return node.peers().stream().map(NetworkMember::pkiId).toList();
  }

  private static List<PkiId> ids(GossipService... nodes) {
    return Stream.of(nodes).map(ObservedNetwork::idOf).toList();
  }
}
