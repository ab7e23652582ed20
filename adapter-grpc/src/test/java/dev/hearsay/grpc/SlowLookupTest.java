// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.testkit.contracts.OrdererRecorder.Ended;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The name server answers a lookup only when the test lets it, and never during a dial. */
@Timeout(300)
class SlowLookupTest {

  private static final String NAME = "slow.test";
  private static final Duration SHORT = Duration.ofMillis(50);
  private static final Duration LONG = TestNodes.LONG_TIMEOUTS.dial();
  private static final String UNFINISHED =
      "the DNS lookup of slow.test did not finish within 50 ms";

  private final Semaphore answers = new Semaphore(0);
  private final GrpcTransports transports =
      new GrpcTransports(2, 10, this::lookUp, new ReceiveWindowTuner(0, System::nanoTime));

  private InetAddress[] lookUp(String host) throws UnknownHostException {
    try {
      answers.acquire();
      return InetAddress.getAllByName(TestNodes.HOST);
    } catch (InterruptedException closed) {
      throw new UnknownHostException(host);
    }
  }

  private void finishLookup() throws ExecutionException, InterruptedException {
    CompletableFuture<InetAddress[]> lookup = transports.lookups().lookUp(NAME);
    answers.release();
    lookup.get();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void ordererIsReachedWithTheAnswerThatCameTooLate(Content content, @TempDir Path folder)
      throws ExecutionException, InterruptedException {
    TestAuthority authority = new TestAuthority(folder, "authority");
    try (TestOrderers orderers = new TestOrderers(authority, transports)) {
      TestOrderer orderer = orderers.start(authority.issue("orderer", NAME));
      orderer.refuse(DeliveryEnd.FORBIDDEN);
      Orderer named =
          new Orderer(Endpoint.of(NAME, orderer.orderer().endpoint().port()), orderers.tlsRoots());

      assertThat(ask(orderers, named, content, SHORT))
          .isEqualTo(new Ended(DeliveryEnd.UNREACHABLE, UNFINISHED));
      finishLookup();

      assertThat(ask(orderers, named, content, LONG).cause()).isEqualTo(DeliveryEnd.FORBIDDEN);
    }
  }

  private static Ended ask(
      TestOrderers orderers, Orderer orderer, Content content, Duration timeout) {
    GrpcOrdererClient client =
        orderers.client(
            orderers.settings(timeout), UnaryOperator.identity(), InstantSource.system());
    OrdererRecorder recorder = new OrdererRecorder();
    client.start(recorder);
    client.deliver(1, orderer, DeliverRequest.from(ChannelId.of(TestOrderers.CHANNEL), 0, content));
    return recorder.awaitEnd(1);
  }

  @Test
  @Tag("slow")
  void peerIsReachedWithTheAnswerThatCameTooLate() throws ExecutionException, InterruptedException {
    try (TestNodes nodes = new TestNodes(transports)) {
      Endpoint named = Endpoint.of(NAME, nodes.startedPlaintext().endpoint().port());

      assertThat(nodes.failedDial(impatient(nodes, ""), named)).contains(UNFINISHED);
      finishLookup();

      CommStation client = nodes.startedPlaintext();
      client.comm().dial(LinkId.outbound(1), named);
      client.recorder().awaitUp(LinkId.outbound(1));
    }
  }

  @Test
  void slowLookupOfAProxyIsNamedAndDoesNotDelayAnIpAddress() {
    try (TestNodes nodes = new TestNodes(transports)) {
      CommStation client = impatient(nodes, "http://" + NAME + ":1");

      // On a slow machine, a dial can time out before it has even started its lookup.
      Stream<String> failures =
          Stream.generate(() -> nodes.failedDial(client, Endpoint.of("peer.test", 1)));

      assertThat(
              failures
                  .limit(100)
                  .dropWhile(failure -> failure.contains("no connection within"))
                  .findFirst())
          .get()
          .asString()
          .contains(UNFINISHED);
      assertThat(nodes.isAnswered(nodes.startedPlaintext().endpoint())).isTrue();
    }
  }

  private static CommStation impatient(TestNodes nodes, String proxy) {
    GrpcSettings settings =
        TestNodes.settings(new TransportSecurity.Plaintext())
            .withTimeouts(new GrpcTimeouts(SHORT, LONG, LONG, LONG, LONG));
    return nodes.node(settings, proxy).start();
  }
}
