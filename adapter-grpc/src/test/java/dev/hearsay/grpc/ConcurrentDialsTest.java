// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Nodes of a process that permits one dial at a time, so that a slot that is not freed is noticed.
 */
class ConcurrentDialsTest {

  private static final Endpoint NOBODY = Endpoint.of(TestNodes.HOST, 1);

  @AutoClose private final TestNodes nodes = new TestNodes(new GrpcTransports(2, 1));

  @Test
  void everyDialAndPingEndsAndFreesItsSlot() {
    CommStation server = nodes.startedPlaintext();
    List<CommStation> clients = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      clients.add(nodes.startedPlaintext());
    }

    for (CommStation client : clients) {
      client.comm().dial(LinkId.outbound(1), server.endpoint());
      client.comm().dial(LinkId.outbound(2), NOBODY);
      client.comm().dial(LinkId.outbound(3), Endpoint.of("no such name", 7051));
      client.comm().dial(LinkId.outbound(4), server.endpoint());
      client.comm().abort(LinkId.outbound(4), "not needed any more");
      client.comm().ping(5, NOBODY);
      client.comm().ping(6, server.endpoint());
    }

    for (CommStation client : clients) {
      client.recorder().awaitUp(LinkId.outbound(1));
      assertThat(client.recorder().awaitDown(LinkId.outbound(2)).cause())
          .isEqualTo(LinkEnd.DIAL_FAILED);
      client.recorder().awaitDown(LinkId.outbound(3));
      client.recorder().awaitDown(LinkId.outbound(4));
      client.recorder().await(CommReport.Pinged.class, pinged -> pinged.token() == 5);
      assertThat(
              client
                  .recorder()
                  .await(CommReport.Pinged.class, pinged -> pinged.token() == 6)
                  .answered())
          .isTrue();
    }
  }

  @Test
  void hangingDialDelaysOthersUntilItIsCancelled() throws IOException {
    CommStation server = nodes.startedPlaintext();
    CommStation blocked = nodes.startedPlaintext();
    CommStation other = nodes.startedPlaintext();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      blocked.comm().dial(LinkId.outbound(1), Endpoint.of(TestNodes.HOST, silent.getLocalPort()));
      silent.accept();
      other.comm().dial(LinkId.outbound(1), server.endpoint());
      other.comm().dial(LinkId.outbound(2), NOBODY);
      assertThat(other.recorder().reports()).isEmpty();

      blocked.comm().abort(LinkId.outbound(1), "given up");

      other.recorder().awaitUp(LinkId.outbound(1));
      other.recorder().awaitDown(LinkId.outbound(2));
    }
  }

  @Test
  void closingANodeFreesTheSlotsOfItsDials() throws IOException {
    CommStation server = nodes.startedPlaintext();
    CommStation closing = nodes.startedPlaintext();
    CommStation other = nodes.startedPlaintext();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Endpoint nowhere = Endpoint.of(TestNodes.HOST, silent.getLocalPort());
      closing.comm().dial(LinkId.outbound(1), nowhere);
      closing.comm().dial(LinkId.outbound(2), nowhere);
      closing.comm().ping(3, nowhere);
      silent.accept();

      closing.comm().close();

      other.connect(1, server);
    }
  }
}
