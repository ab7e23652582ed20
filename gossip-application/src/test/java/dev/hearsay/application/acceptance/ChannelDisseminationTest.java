// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.ObservedNetwork.PULLING_OFTEN;
import static dev.hearsay.application.acceptance.ObservedNetwork.QUICK;
import static dev.hearsay.application.acceptance.ObservedNetwork.awaitChannelPeers;
import static dev.hearsay.application.acceptance.ObservedNetwork.bootstrap;
import static dev.hearsay.application.acceptance.ObservedNetwork.channel;
import static dev.hearsay.application.acceptance.ObservedNetwork.eventually;
import static dev.hearsay.application.acceptance.ObservedNetwork.idOf;
import static dev.hearsay.application.acceptance.ObservedNetwork.join;
import static dev.hearsay.application.acceptance.ObservedNetwork.member;
import static dev.hearsay.application.acceptance.ObservedNetwork.read;
import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.ofChannel;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.routing.PushSettings;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What reaches the peers of a channel within one organization, and what reaches no other node. */
@Timeout(300)
class ChannelDisseminationTest {

  private static final String[] FIVE = {"alice", "bob", "carol", "dave", "erin"};

  @AutoClose private final ObservedNetwork network = new ObservedNetwork();

  @Test
  void everyPeerReceivesEveryBlock() throws InterruptedException {
    List<GossipService> group = network.startChannel(QUICK, FIVE);
    var subscriptions = blocksAt(group.subList(1, group.size()));

    LongStream.rangeClosed(1, 5)
        .forEach(number -> network.publish(group.getFirst(), CHANNEL, number));

    for (var blocks : subscriptions) {
      assertThat(read(blocks, 5)).containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L);
    }
  }

  @Test
  void everyPeerReceivesTheBlocksOfAllOtherPublishers() throws InterruptedException {
    List<GossipService> group = network.startChannel(QUICK, "alice", "bob", "carol");
    var subscriptions = blocksAt(group);

    for (int number = 1; number <= 6; number++) {
      network.publish(group.get((number - 1) % 3), CHANNEL, number);
    }

    assertThat(read(subscriptions.get(0), 4)).containsExactlyInAnyOrder(2L, 3L, 5L, 6L);
    assertThat(read(subscriptions.get(1), 4)).containsExactlyInAnyOrder(1L, 3L, 4L, 6L);
    assertThat(read(subscriptions.get(2), 4)).containsExactlyInAnyOrder(1L, 2L, 4L, 5L);
  }

  @Test
  void peersPullBlocksThatNoNodePushes() throws InterruptedException {
    NodeSettings withoutPush =
        PULLING_OFTEN.with(new PushSettings("fabric-push", 0, EmitterSettings.defaults()));
    List<GossipService> group = network.startChannel(withoutPush, "alice", "bob", "carol");
    var subscriptions = blocksAt(group.subList(1, group.size()));

    LongStream.rangeClosed(1, 3)
        .forEach(number -> network.publish(group.getFirst(), CHANNEL, number));

    for (var blocks : subscriptions) {
      assertThat(read(blocks, 3)).containsExactlyInAnyOrder(1L, 2L, 3L);
    }
    assertThat(network.traffic()).noneMatch(sent -> sent.content() instanceof Content.DataMessage);
  }

  @Test
  void blockIsNotSentBackToItsPublisher() throws InterruptedException {
    // This strategy would otherwise select every peer.
    NodeSettings flooding = QUICK.with(QUICK.push().withStrategy("flood"));
    List<GossipService> group = network.startChannel(flooding, "alice", "bob");
    var subscriptions = blocksAt(group);

    network.publish(group.getFirst(), CHANNEL, 1);
    assertThat(read(subscriptions.getLast(), 1)).containsExactly(1L);
    // An echo of block 1 would be ahead of this block on the link.
    network.publish(group.getLast(), CHANNEL, 2);
    assertThat(read(subscriptions.getFirst(), 1)).containsExactly(2L);

    assertThat(network.blocksSentTo("alice", CHANNEL)).containsOnly(2L);
  }

  @Test
  void everyPeerLearnsANodesHeightAndChaincodes() {
    List<GossipService> group = network.startChannel(QUICK, FIVE);
    List<Content.Chaincode> chaincodes = List.of(new Content.Chaincode("cars", "2.1", Bytes.EMPTY));

    done(group.getFirst().updateLedgerHeight(2, CHANNEL));
    done(group.getFirst().updateChaincodes(chaincodes, CHANNEL));

    for (GossipService peer : group.subList(1, group.size())) {
      eventually(() ->
          assertThat(peer.peersOfChannel(CHANNEL))
              .filteredOn(seen -> seen.member().pkiId().equals(idOf(group.getFirst())))
              .extracting(ChannelPeer::properties)
              .containsExactly(new Content.Properties(2, false, chaincodes)));
    }
  }

  @Test
  void everyPeerReceivesALeadershipDeclaration() throws InterruptedException {
    List<GossipService> group = network.startChannel(QUICK, FIVE);
    var leadership =
        MessageFilter.<ChannelMessage>everything()
            .in(CHANNEL)
            .saying(Content.LeadershipMessage.class);
    var subscriptions = group.stream().skip(1).map(peer -> peer.accept(leadership)).toList();
    Content declaration =
        new Content.LeadershipMessage(idOf(group.getFirst()), new PeerTime(1, 1), true);

    done(group.getFirst().gossip(ofChannel(declaration)));

    for (var received : subscriptions) {
      assertThat(received.poll(TIMEOUT).orElseThrow().content()).isEqualTo(declaration);
    }
  }

  @Test
  void blockIsSentOnlyToThePeersOfItsChannel() throws InterruptedException {
    ChannelId audit = ChannelId.of("audit");
    List<GossipService> group = network.startGroup(QUICK, "alice", "trader", "auditor");
    GossipService alice = group.getFirst();
    List<GossipService> traders = List.of(alice, group.get(1));
    List<GossipService> auditors = List.of(alice, group.get(2));
    join(channel(CHANNEL, member(ORG)), traders);
    join(channel(audit, member(ORG)), auditors);
    awaitChannelPeers(CHANNEL, traders);
    awaitChannelPeers(audit, auditors);
    var trades = traders.getLast().accept(MessageFilter.blocksOf(CHANNEL));
    var audits = auditors.getLast().accept(MessageFilter.blocksOf(audit));

    network.publish(alice, CHANNEL, 1);
    assertThat(read(trades, 1)).containsExactly(1L);
    // A leaked block would be ahead of this block on the link to the auditor.
    network.publish(alice, audit, 1);
    assertThat(read(audits, 1)).containsExactly(1L);

    assertThat(network.blocksSentTo("auditor", CHANNEL)).isEmpty();
  }

  @Test
  void peerThatMayNotReadTheChannelGetsNoBlocks() throws InterruptedException {
    GossipService mallory = network.node("mallory").settings(PULLING_OFTEN).start();
    PeerIdentity excluded = mallory.view().identityOf(idOf(mallory)).orElseThrow().identity();
    RunningNode alice = network.node("alice").crypto(withoutReader(excluded)).start();
    GossipService bob = network.node("bob").crypto(withoutReader(excluded)).start();
    bootstrap("alice", List.of(alice, bob, mallory));
    join(config(1), List.of(alice, bob, mallory));
    awaitChannelPeers(CHANNEL, List.of(alice, bob));
    var blocks = bob.accept(MessageFilter.blocksOf(CHANNEL));

    network.publish(alice, CHANNEL, 1);
    assertThat(read(blocks, 1)).containsExactly(1L);
    long refusedPulls = network.nodes().rejections(alice, Rejection.NOT_ELIGIBLE);

    eventually(() ->
        assertThat(network.nodes().rejections(alice, Rejection.NOT_ELIGIBLE))
            .isGreaterThan(refusedPulls));
    assertThat(network.blocksSentTo("mallory", CHANNEL)).isEmpty();
  }

  /** Makes one identity fail the Readers policy of every channel. */
  private static UnaryOperator<MessageCryptoService> withoutReader(PeerIdentity excluded) {
    return crypto ->
        (MessageCryptoService)
            Proxy.newProxyInstance(
                MessageCryptoService.class.getClassLoader(),
                new Class<?>[] {MessageCryptoService.class},
                (proxy, method, arguments) ->
                    method.getName().equals("verifyByChannel") && excluded.equals(arguments[1])
                        ? (Object) false
                        : method.invoke(crypto, arguments));
  }

  private static List<Subscription<ChannelMessage>> blocksAt(List<GossipService> nodes) {
    return nodes.stream().map(node -> node.accept(MessageFilter.blocksOf(CHANNEL))).toList();
  }
}
