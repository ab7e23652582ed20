// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.FRED;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.MessageSent;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueuedMessagesTest {

  private final ConnectionsFixture node =
      new ConnectionsFixture(
          ConnectionSettings.defaults().withLanes(new ConnectionSettings.Lanes(5, 100, 100)));

  private long backlog(Lane lane) {
    return node.connections.backlog(lane);
  }

  private LinkId busyLink() {
    LinkId link = node.openInbound(ANN);
    node.comm.busy.add(link);
    node.send(ANN, Lane.CONTROL, "first");
    return link;
  }

  private void makeWritable(LinkId link) {
    node.comm.busy.remove(link);
    node.connections.writable(link, node.now());
  }

  @Test
  void messagesAreQueuedWhileTheLinkIsBusy() {
    LinkId link = busyLink();
    node.send(ANN, Lane.BLOCKS, "block 1");
    node.send(ANN, Lane.BLOCKS, "block 2");
    node.send(ANN, Lane.STATE_INFO, "state");

    assertThat(backlog(Lane.CONTROL)).isZero();
    assertThat(backlog(Lane.BLOCKS)).isEqualTo(14);
    assertThat(node.connections.queuedMessages()).containsEntry(ANN.pkiId(), 3);
    assertThat(backlog(Lane.STATE_INFO)).isEqualTo(5);
    assertThat(node.connections.unsentBytes()).isEqualTo(14 + "first".length());

    makeWritable(link);
    assertThat(node.connections.unsentBytes()).isZero();
    assertThat(backlog(Lane.BLOCKS)).isZero();
    assertThat(backlog(Lane.STATE_INFO)).isZero();
  }

  @Test
  void messagesToAllPeersAreCounted() {
    busyLink();
    node.send(ANN, Lane.BLOCKS, "block 1");
    node.send(ZOE, Lane.BLOCKS, "block 1");

    assertThat(backlog(Lane.BLOCKS)).isEqualTo(14);
  }

  @Test
  void rejectedAndDroppedMessagesAreNotQueued() {
    busyLink();
    for (int i = 0; i < 9; i++) {
      node.send(ANN, Lane.BLOCKS, "block " + i);
      node.send(ANN, Lane.MEMBERSHIP, "alive");
    }

    assertThat(backlog(Lane.BLOCKS)).isEqualTo(35);
    assertThat(backlog(Lane.MEMBERSHIP)).isEqualTo(25);
  }

  @Test
  void queueIsClearedWhenThePeerIsUnreachable() {
    node.send(ANN, Lane.BLOCKS, "block");
    assertThat(backlog(Lane.BLOCKS)).isEqualTo(5);

    node.failDial();
    node.advance(ConnectionsFixture.MAX_FIRST_BACK_OFF);
    node.failDial();
    assertThat(backlog(Lane.BLOCKS)).isZero();
  }

  @Test
  void messagesStayQueuedWhenTheirLinkBreaks() {
    LinkId link = busyLink();
    node.send(ANN, Lane.BLOCKS, "block");
    node.linkDown(link, LinkEnd.FAILED);
    assertThat(backlog(Lane.BLOCKS)).isEqualTo(5);

    node.openInbound(ANN);
    assertThat(backlog(Lane.BLOCKS)).isZero();
  }

  /** Links open, block and break at random; the totals are right after each step. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  void queuedIsWhatWasSentButNeitherWrittenNorDropped(long seed) {
    RandomSteps steps = new RandomSteps(seed);
    long most = 0;
    for (int step = 0; step < 400; step++) {
      steps.step();
      most = Math.max(most, waiting());
      assertThat(waiting()).as("step %s of seed %s", step, seed).isEqualTo(steps.expected());
    }
    assertThat(most).isPositive();

    node.connections.stop(node.now());
    node.runJobs();
    node.advance(Duration.ofMinutes(1));
    for (Lane lane : Lane.values()) {
      assertThat(backlog(lane)).as("%s after the end", lane).isZero();
    }
    assertThat(node.connections.queuedMessages()).isEmpty();
  }

  private long waiting() {
    long sum = 0;
    for (Lane lane : Lane.values()) {
      sum += backlog(lane);
    }
    return sum;
  }

  private final class RandomSteps {
    private static final String TEXT = "ten bytes!";
    private static final List<Lane> LANES = List.of(Lane.values());
    private static final List<ValidatedIdentity> PEERS = List.of(ANN, ZOE, FRED);

    private final Random random;
    private final List<LinkId> links = new ArrayList<>();
    private final Set<LinkId> reached = new LinkedHashSet<>();
    private int sent;

    private RandomSteps(long seed) {
      random = new Random(seed);
    }

    private void step() {
      switch (random.nextInt(12)) {
        case 0 -> openLink();
        case 1 -> endDial();
        case 2 -> makeBusy();
        case 3 -> anyLink().forEach(QueuedMessagesTest.this::makeWritable);
        case 4 -> anyLink().forEach(link -> node.linkDown(link, end()));
        case 5 -> node.connections.disconnect(anyPeer().pkiId(), "test", node.now());
        case 6 -> node.advance(Duration.ofMillis(random.nextInt(3_000)));
        default -> send();
      }
      node.runJobs();
    }

    private void send() {
      sent++;
      node.send(anyPeer(), LANES.get(random.nextInt(LANES.size())), TEXT);
    }

    private void openLink() {
      links.add(node.openInbound(anyPeer()));
    }

    private void endDial() {
      List<LinkId> dials = new ArrayList<>(node.comm.dials.keySet());
      dials.removeIf(link -> reached.contains(link) || node.downLinks.contains(link));
      if (!dials.isEmpty()) {
        establishOrFail(dials.getFirst());
      }
    }

    private void establishOrFail(LinkId dial) {
      ValidatedIdentity peer =
          PEERS.stream()
              .filter(p -> ConnectionsFixture.endpointOf(p).equals(node.comm.dials.get(dial)))
              .findFirst()
              .orElseThrow();
      if (random.nextInt(3) == 0) {
        node.linkDown(dial, LinkEnd.DIAL_FAILED);
      } else {
        reached.add(dial);
        links.add(dial);
        node.establish(dial, peer);
        node.receive(dial, node.handshakeOf(peer, false));
      }
    }

    private void makeBusy() {
      node.comm.busy.addAll(anyLink());
    }

    private List<LinkId> anyLink() {
      return links.isEmpty() ? List.of() : List.of(links.get(random.nextInt(links.size())));
    }

    private ValidatedIdentity anyPeer() {
      return PEERS.get(random.nextInt(PEERS.size()));
    }

    private LinkEnd end() {
      return random.nextBoolean() ? LinkEnd.FAILED : LinkEnd.COMPLETED;
    }

    private long expected() {
      long written = node.events(MessageSent.class).size();
      long dropped =
          node.rejections().stream()
              .filter(r -> r == Rejection.LANE_FULL || r == Rejection.UNREACHABLE)
              .count();
      return (sent - written - dropped) * TEXT.length();
    }
  }
}
