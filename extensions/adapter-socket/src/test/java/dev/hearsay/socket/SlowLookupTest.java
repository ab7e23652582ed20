// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.net.NameLookups;
import dev.hearsay.testkit.contracts.CommStation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The name server answers a lookup only when the test lets it, and never during a dial. */
@Tag("slow")
@Timeout(300)
class SlowLookupTest {

  private static final String NAME = "slow.test";

  private final Semaphore answers = new Semaphore(0);

  private InetAddress[] lookUp(String host) throws UnknownHostException {
    try {
      answers.acquire();
      return InetAddress.getAllByName(TestNodes.HOST);
    } catch (InterruptedException closed) {
      throw new UnknownHostException(host);
    }
  }

  @Test
  void peerIsReachedWithTheAnswerThatCameTooLate() throws IOException {
    try (NameLookups lookups = TcpTransport.newLookups(this::lookUp);
        TestNodes nodes = new TestNodes()) {
      Endpoint named = Endpoint.of(NAME, nodes.start(values -> {}).endpoint().port());
      CommStation client =
          nodes.start(
              new TcpTransport(lookups),
              null,
              values -> values.openTimeout = Duration.ofSeconds(8));

      client.comm().dial(LinkId.outbound(1), named);
      assertThat(client.recorder().awaitDown(LinkId.outbound(1)).detail())
          .contains("the DNS lookup of slow.test did not finish");
      CompletableFuture<InetAddress[]> lookup = lookups.lookUp(NAME);
      answers.release();
      lookup.join();

      client.comm().dial(LinkId.outbound(2), named);
      client.recorder().awaitUp(LinkId.outbound(2));
    }
  }
}
