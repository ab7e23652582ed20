// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.socket.StreamTransport;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.contracts.TransportContract;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * {@link TransportContract} finds the bug that has been planted in each of these TCP transports.
 */
class TransportContractTest {

  static Stream<Arguments> bugs() {
    return Stream.of(
        Arguments.of(SmallFrameLimitForDialer.class, "largeEnvelopeReachesTheDialerToo"),
        Arguments.of(NoHostNameCheck.class, "serverCertificateMustBeValidForTheDialedHost"),
        Arguments.of(SwappedHashes.class, "hashesAreThoseOfTheClientAndServerCertificates"),
        Arguments.of(LongReasonIsLost.class, "beginningOfAVeryLongAbortReasonArrives"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void contractFindsTheBug(Class<?> broken, String test) {
    assertThat(run(Correct.class, test).getTestsSucceededCount()).isOne();
    assertThat(run(broken, test).getFailures())
        .singleElement()
        .extracting(TestExecutionSummary.Failure::getException)
        .isInstanceOf(AssertionError.class);
  }

  private static TestExecutionSummary run(Class<?> contract, String test) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(contract, test))
                .build(),
            listener);
    return listener.getSummary();
  }

  /** The contract for a TCP transport to which subclasses add a bug. */
  static class Correct extends TransportContract implements StreamTransport {

    Comm withBug(Comm correct) {
      return new ModifiedComm(correct);
    }

    @Override
    protected TransportProvider provider() {
      return this;
    }

    @Override
    public String name() {
      return "planted";
    }

    @Override
    public Server listen(Endpoint address) throws IOException {
      return new TcpTransport().listen(address);
    }

    @Override
    public Connection dial(Endpoint address) throws IOException {
      return new TcpTransport().dial(Endpoint.of("127.0.0.1", address.port()));
    }

    @Override
    public TransportAdapter create(ConfiguredNode node) {
      TransportAdapter correct = StreamTransport.super.create(node);
      return new TransportAdapter(withBug(correct.comm()), correct.trust(), correct.port());
    }
  }

  /** The server's frame limit was raised, but the client still has its library's default. */
  static final class SmallFrameLimitForDialer extends Correct {
    @Override
    Comm withBug(Comm correct) {
      return new ModifiedComm(correct) {
        @Override
        public void received(LinkId link, Envelope envelope) {
          if (!link.isInbound() && envelope.weight() > 65_536) {
            abort(link, "frame too large");
          } else {
            super.received(link, envelope);
          }
        }
      };
    }
  }

  /** Verifies the server's certificate against the name in it instead of the dialed host. */
  static final class NoHostNameCheck extends Correct {
    @Override
    Comm withBug(Comm correct) {
      return new ModifiedComm(correct) {
        @Override
        public void dial(LinkId link, Endpoint endpoint) {
          super.dial(link, Endpoint.of("other.invalid", endpoint.port()));
        }
      };
    }
  }

  /** Both sides swap the hashes, so they still agree with each other. */
  static final class SwappedHashes extends Correct {
    @Override
    Comm withBug(Comm correct) {
      return new ModifiedComm(correct) {
        @Override
        public void linkUp(LinkId link, LinkInfo info) {
          super.linkUp(
              link,
              new LinkInfo(true, info.remoteTlsHash(), info.ownTlsHash(), info.remoteAddress()));
        }
      };
    }
  }

  /** Sends no reason if it exceeds the 123 bytes that fit in a WebSocket close frame. */
  static final class LongReasonIsLost extends Correct {
    @Override
    Comm withBug(Comm correct) {
      return new ModifiedComm(correct) {
        @Override
        public void abort(LinkId link, String reason) {
          super.abort(link, reason.length() <= 123 ? reason : "");
        }
      };
    }
  }
}
