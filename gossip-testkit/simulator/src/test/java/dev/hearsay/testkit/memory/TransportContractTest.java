// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.socket.StreamTransport;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.contracts.TransportContract;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link TransportContract} finds each bug that is planted in a TCP transport. */
@Tag("slow")
class TransportContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    /** The server's frame limit was raised, but the client still has its library's default. */
    SMALL_FRAME_LIMIT_FOR_THE_DIALER("largeEnvelopeReachesTheDialerToo"),
    SIZE_LIMIT_COUNTS_KILOBYTES("envelopeJustBelowTheSizeLimitArrives"),
    ONE_DIAL_AT_A_TIME("silentServerDoesNotDelayOtherDials"),
    /** Sends no reason if it exceeds the 123 bytes that fit in a WebSocket close frame. */
    LONG_REASON_IS_LOST("beginningOfAVeryLongAbortReasonArrives");

    private final String test;

    Bug(String test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    PlantedBug.assertFinds(Planted.class, bug, bug.test);
  }

  @Test
  void transportWithoutABugPassesTheSameTests() {
    PlantedBug.assertPassesWithoutABug(Planted.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  /** The contract for a TCP transport with one planted bug. */
  static final class Planted extends TransportContract implements StreamTransport {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    private boolean has(Bug bug) {
      return planted.get(Bug.class) == bug;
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
      return new TcpTransport().dial(address);
    }

    @Override
    public TransportAdapter create(ConfiguredNode node) {
      TransportAdapter correct = StreamTransport.super.create(node);
      return new TransportAdapter(
          new BuggyComm(correct.comm(), node.maxMessageBytes()), correct.trust(), correct.port());
    }

    private final class BuggyComm extends ModifiedComm {
      private final Set<LinkId> dialing = ConcurrentHashMap.newKeySet();
      private final int limit;

      BuggyComm(Comm correct, int limit) {
        super(correct);
        this.limit = has(Bug.SIZE_LIMIT_COUNTS_KILOBYTES) ? limit / 1024 * 1000 : Integer.MAX_VALUE;
      }

      @Override
      public void dial(LinkId link, Endpoint endpoint) {
        if (has(Bug.ONE_DIAL_AT_A_TIME) && !dialing.isEmpty()) {
          linkDown(link, LinkEnd.DIAL_FAILED, "busy");
        } else {
          dialing.add(link);
          super.dial(link, endpoint);
        }
      }

      @Override
      public void abort(LinkId link, String reason) {
        super.abort(link, has(Bug.LONG_REASON_IS_LOST) && reason.length() > 123 ? "" : reason);
      }

      @Override
      public void linkUp(LinkId link, LinkInfo info) {
        dialing.remove(link);
        super.linkUp(link, info);
      }

      @Override
      public void received(LinkId link, Envelope envelope) {
        if (has(Bug.SMALL_FRAME_LIMIT_FOR_THE_DIALER)
            && !link.isInbound()
            && envelope.weight() > 65_536) {
          abort(link, "frame too large");
        } else if (envelope.weight() > limit) {
          super.abort(link, "too large");
        } else {
          super.received(link, envelope);
        }
      }
    }
  }
}
