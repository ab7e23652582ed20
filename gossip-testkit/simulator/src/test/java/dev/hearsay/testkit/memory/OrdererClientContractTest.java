// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.testkit.contracts.OrdererClientContract;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link OrdererClientContract} finds each bug that is planted in the in-memory client. */
@Tag("slow")
class OrdererClientContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    STARTS_AT_BLOCK_ZERO("blocksArriveInOrderStartingAtTheRequestedNumber"),
    REQUESTS_ONE_TOO_MANY("onlyAsManyBlocksArriveAsWereRequested"),
    REJECTS_LARGE_BLOCKS("largeBlockArrives"),
    REPORTS_EVERY_END_AS_NOT_FOUND("everyStatusIsReportedEvenIfNoBlockWasRequested"),
    IGNORES_CANCEL("canceledDeliveryReportsNothingMore"),
    STARTS_THE_NEWEST_HEADER_AT_ZERO("newestHeaderIsOneBlock"),
    EXCLUDES_THE_LAST_BLOCK("rangeIncludesItsLastBlock"),
    REJECTS_HEADER_REQUESTS("headersAreDeliveredAlongsideBlocks"),
    KEEPS_THE_FIRST_CONTENT_TYPE("headersAreDeliveredAlongsideBlocks"),
    THROWS_FOR_A_MALFORMED_ENDPOINT("malformedEndpointIsReportedAsUnreachable"),
    IGNORES_TLS_ROOTS("ordererWithAnUntrustedCertificateIsUnreachable"),
    REUSES_A_CONNECTION_WITH_OTHER_ROOTS("ordererWithAnUntrustedCertificateIsUnreachable"),
    ENDS_TWICE("callsForAnEndedDeliveryAreIgnored"),
    REQUEST_THROWS_AFTER_THE_END("callsForAnEndedDeliveryAreIgnored"),
    CANCEL_CLOSES_A_SHARED_CONNECTION("deliveriesFromOneOrdererEndSeparately"),
    FAILURE_CLOSES_A_SHARED_CONNECTION("deliveriesFromOneOrdererEndSeparately"),
    CLOSE_DOES_NOTHING("nothingIsReportedAfterTheClientWasClosed");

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
  void clientWithoutABugPassesTheSameTests() {
    PlantedBug.assertPassesWithoutABug(Planted.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  /** The contract for the in-memory client with one planted bug, and with a stand-in for TLS. */
  static final class Planted extends MemoryOrdererClientContractTest {
    private static final List<Bytes> ROOTS = List.of(Bytes.utf8("the orderers' CA"));

    @RegisterExtension final PlantedBug planted = new PlantedBug();

    private boolean has(Bug bug) {
      return planted.get(Bug.class) == bug;
    }

    @Override
    protected OrdererClient newClient() {
      return new BuggyClient(super.newClient());
    }

    @Override
    List<Bytes> tlsRoots() {
      return ROOTS;
    }

    private final class BuggyClient implements OrdererClient, OrdererListener {
      private final OrdererClient correct;
      private final Set<Long> running = new TreeSet<>();
      private final Set<Long> ended = new TreeSet<>();
      private final Set<Endpoint> connected = new HashSet<>();
      private final Map<Long, Long> remaining = new TreeMap<>();
      private @Nullable OrdererListener listener;
      private @Nullable Content firstContent;

      BuggyClient(OrdererClient correct) {
        this.correct = correct;
      }

      // ---- calls from the node

      @Override
      public void start(OrdererListener given) {
        listener = given;
        correct.start(this);
      }

      @Override
      public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
        if (has(Bug.THROWS_FOR_A_MALFORMED_ENDPOINT) && !orderer.endpoint().isDialable()) {
          throw new IllegalArgumentException("malformed endpoint");
        }
        boolean wasConnected = !connected.add(orderer.endpoint());
        boolean isTrusted =
            orderer.tlsRoots().equals(ROOTS)
                || has(Bug.IGNORES_TLS_ROOTS)
                || (has(Bug.REUSES_A_CONNECTION_WITH_OTHER_ROOTS) && wasConnected);
        if (firstContent == null) {
          firstContent = request.content();
        }
        running.add(delivery);
        correct.deliver(delivery, isTrusted ? orderer : nobody(), changed(delivery, request));
        if (has(Bug.REJECTS_HEADER_REQUESTS) && request.content() == Content.HEADERS) {
          end(delivery, DeliveryEnd.BAD_REQUEST);
        }
      }

      private DeliverRequest changed(long delivery, DeliverRequest request) {
        if (!(request instanceof DeliverRequest.Range range)) {
          return has(Bug.STARTS_THE_NEWEST_HEADER_AT_ZERO)
              ? DeliverRequest.from(request.channel(), 0, Content.HEADERS)
              : request;
        }
        remaining.put(
            delivery, range.last() - range.first() + (has(Bug.EXCLUDES_THE_LAST_BLOCK) ? 0 : 1));
        return DeliverRequest.from(
            range.channel(),
            has(Bug.STARTS_AT_BLOCK_ZERO) ? 0 : range.first(),
            has(Bug.KEEPS_THE_FIRST_CONTENT_TYPE)
                ? Objects.requireNonNull(firstContent)
                : range.content());
      }

      @Override
      public void request(long delivery, int blocks) {
        if (has(Bug.REQUEST_THROWS_AFTER_THE_END) && ended.contains(delivery)) {
          throw new IllegalStateException("the call has ended");
        }
        correct.request(delivery, has(Bug.REQUESTS_ONE_TOO_MANY) ? blocks + 1 : blocks);
      }

      @Override
      public void cancel(long delivery) {
        running.remove(delivery);
        if (!has(Bug.IGNORES_CANCEL)) {
          correct.cancel(delivery);
        }
        if (has(Bug.CANCEL_CLOSES_A_SHARED_CONNECTION)) {
          loseConnection();
        }
      }

      @Override
      public void close() {
        if (!has(Bug.CLOSE_DOES_NOTHING)) {
          correct.close();
        }
      }

      // ---- reports to the node

      @Override
      public void received(long delivery, Bytes block) {
        if (has(Bug.REJECTS_LARGE_BLOCKS) && block.length() > 4 << 20) {
          end(delivery, DeliveryEnd.BLOCK_TOO_LARGE);
          return;
        }
        Objects.requireNonNull(listener).received(delivery, block);
        if (remaining.merge(delivery, -1L, Long::sum) == 0) {
          end(delivery, DeliveryEnd.SUCCESS);
        }
      }

      @Override
      public void ended(long delivery, DeliveryEnd cause, String detail) {
        running.remove(delivery);
        ended.add(delivery);
        OrdererListener node = Objects.requireNonNull(listener);
        node.ended(
            delivery,
            has(Bug.REPORTS_EVERY_END_AS_NOT_FOUND) ? DeliveryEnd.NOT_FOUND : cause,
            detail);
        if (has(Bug.ENDS_TWICE)) {
          node.ended(delivery, DeliveryEnd.CONNECTION_LOST, detail);
        }
        if (has(Bug.FAILURE_CLOSES_A_SHARED_CONNECTION) && cause == DeliveryEnd.NOT_FOUND) {
          loseConnection();
        }
      }

      @Override
      public void receiving(long delivery, int bytes) {}

      @Override
      public void tlsFailed(long delivery, TlsFailure cause) {}

      @Override
      public void probed(long delivery, ProbeResult finding) {}

      private void loseConnection() {
        List.copyOf(running).forEach(delivery -> end(delivery, DeliveryEnd.CONNECTION_LOST));
      }

      private void end(long delivery, DeliveryEnd cause) {
        correct.cancel(delivery);
        ended(delivery, cause, "ended by the client");
      }
    }
  }
}
