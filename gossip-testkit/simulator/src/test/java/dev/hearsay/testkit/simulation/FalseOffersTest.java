// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.GossipHello;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.routing.PushSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Peers offer all blocks and never send a valid one, while blocks are only pulled. The blocks
 * arrive from other peers.
 */
class FalseOffersTest extends SimulatedChannelFixture {

  private static final int BLOCKS = 10;

  /** Peers are chosen at random, so it may take some rounds until a faulty one is. */
  private static final int MAX_ROUNDS = 20;

  private final List<ScriptedPeer> faultyPeers = new ArrayList<>(List.of(mallory));
  private final Map<ScriptedPeer, Integer> hellos = new LinkedHashMap<>();
  private final Map<ScriptedPeer, Integer> requests = new LinkedHashMap<>();
  private boolean sendsInvalid;
  private long newest;

  FalseOffersTest() {
    super(SimulationSettings.of(3).withNode(Networks.pushing(withoutPush())), 0);
  }

  private static PushSettings withoutPush() {
    PushSettings usual = PushSettings.defaults();
    return new PushSettings(usual.strategy(), 0, usual.emitter());
  }

  @Test
  void peerThatSendsNoBlocksDelaysNone() {
    Duration took = publishWithFaultyPeers();

    assertThat(took).isLessThan(Duration.ofSeconds(10));
  }

  @Test
  void fourPeersOfSixThatSendNoBlocksDelayNone() {
    for (int i = 1; i <= 3; i++) {
      ScriptedPeer faultyPeer = peer("faulty" + i, ORG1);
      faultyPeer.connect(target);
      faultyPeers.add(faultyPeer);
    }

    Duration took = publishWithFaultyPeers();

    assertThat(took).isLessThan(Duration.ofSeconds(10));
  }

  @Test
  void peerThatSendsInvalidBlocksDelaysNone() {
    sendsInvalid = true;
    joinWithTheLargestHeight(mallory);

    for (int i = 0; i < MAX_ROUNDS && rejections(target, idOf(mallory)).isEmpty(); i++) {
      assertThat(publish()).isLessThan(Duration.ofSeconds(10));
      sendAlive(mallory);
    }

    assertThat(rejections(target, idOf(mallory))).isNotEmpty().containsOnly(Rejection.BAD_BLOCK);
  }

  private Duration publishWithFaultyPeers() {
    faultyPeers.forEach(this::joinWithTheLargestHeight);
    return publish();
  }

  /** Publishes some blocks, and returns the time until all nodes have them. */
  private Duration publish() {
    Duration begun = simulation.elapsed();
    for (int i = 0; i < BLOCKS; i++) {
      newest++;
      channel.publish(publisher, newest);
    }
    while (!channel.haveAll(newest, publisher)
        && simulation.elapsed().minus(begun).compareTo(Duration.ofMinutes(2)) < 0) {
      faultyPeers.forEach(this::offerAll);
      simulation.run(Duration.ofMillis(5));
    }
    assertThat(blocksAt(target)).hasSize((int) newest).doesNotHaveDuplicates();
    assertThat(faultyPeers).allMatch(ScriptedPeer::isConnected);
    return simulation.elapsed().minus(begun);
  }

  private void joinWithTheLargestHeight(ScriptedPeer faultyPeer) {
    sendAlive(faultyPeer);
    sendSigned(faultyPeer, messages.stateInfo(idOf(faultyPeer), 1, -1));
    assertThat(peersOf(target)).contains(idOf(faultyPeer));
  }

  /** Offers all blocks in response to each new hello. */
  private void offerAll(ScriptedPeer faultyPeer) {
    List<GossipHello> received =
        faultyPeer.received(GossipHello.class).stream()
            .filter(hello -> hello.type() == PullType.BLOCK)
            .toList();
    for (GossipHello hello :
        received.subList(hellos.getOrDefault(faultyPeer, 0), received.size())) {
      faultyPeer.send(messages.digest(hello.nonce(), 1, newest));
    }
    hellos.put(faultyPeer, received.size());
    if (sendsInvalid) {
      sendInvalid(faultyPeer);
    }
  }

  /** Responds to each new request with invalid blocks. */
  private void sendInvalid(ScriptedPeer faultyPeer) {
    List<DataRequest> received = faultyPeer.received(DataRequest.class);
    for (DataRequest request :
        received.subList(requests.getOrDefault(faultyPeer, 0), received.size())) {
      GossipMessage[] forged =
          request.digests().stream()
              .map(name -> messages.invalidBlock(Long.parseLong(name.toUtf8())))
              .toArray(GossipMessage[]::new);
      faultyPeer.send(messages.update(request.nonce(), forged));
    }
    requests.put(faultyPeer, received.size());
  }
}
