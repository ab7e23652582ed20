// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.http.report.NodeSummary.Opinion;
import dev.hearsay.testkit.contracts.GossipEvents;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeSummaryTest {
  private final NodeSummary summary =
      NodeSummary.of(
          new NodeView(
              member(1),
              new OrgId("Org1MSP"),
              List.of(member(9), member(2), member(5)),
              List.of(member(3)),
              List.of(),
              List.of(),
              2,
              false));

  private static NetworkMember member(int number) {
    return new NetworkMember(
        GossipEvents.peer(number),
        Endpoint.NONE,
        Endpoint.NONE,
        Bytes.EMPTY,
        Envelope.unsigned(Bytes.EMPTY));
  }

  @Test
  void nodeHasAnOpinionOfEveryPeer() {
    assertThat(IntStream.rangeClosed(1, 4).mapToObj(GossipEvents::peer).map(summary::opinionOf))
        .containsExactly(Opinion.SELF, Opinion.ALIVE, Opinion.DEAD, Opinion.UNKNOWN);
  }

  @Test
  void membersKeepTheOrderOfTheNode() {
    assertThat(summary.alive())
        .containsExactly(GossipEvents.peer(9), GossipEvents.peer(2), GossipEvents.peer(5));
  }

  @Test
  void heightIsZeroInAChannelThatTheNodeIsNotIn() {
    assertThat(summary.height(ChannelId.of("mychannel"))).isZero();
  }
}
