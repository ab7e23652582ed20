// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.testkit.contracts.CommContract;
import dev.hearsay.testkit.contracts.CommRecorder;
import dev.hearsay.testkit.contracts.CommStation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** {@link CommContract} finds each bug that is planted in the in-memory transport. */
@Tag("slow")
class CommContractTest {
  private static final List<String> TESTS =
      AnnotationSupport.findAnnotatedMethods(
              CommContract.class, Test.class, HierarchyTraversalMode.TOP_DOWN)
          .stream()
          .map(Method::getName)
          .toList();

  /** A bug and the contract test that finds it. */
  enum Bug {
    DECLARED_AS_UNSECURED("bothSidesOfANewLinkReportMatchingTlsHashes"),
    SAME_CERTIFICATE_FOR_ALL("bothSidesOfANewLinkReportMatchingTlsHashes"),
    IGNORES_AN_ADDRESS_IN_USE("startReportsAnAddressInUse"),
    ACCEPTS_USED_LINK_IDS("dialRejectsAReusedOrInboundLinkId"),
    HIDES_FAILED_DIALS("dialToAnUnusedAddressFailsOnce"),
    REJECTS_INBOUND_LINKS_AFTER_A_DIAL("simultaneousDialsOpenTwoLinks"),
    EVERY_PING_SUCCEEDS("pingToAnUnusedAddressFails"),
    EVERY_PING_FAILS("pingToARunningNodeSucceeds"),
    REQUESTS_ONE_TOO_MANY("onlyRequestedMessagesArrive"),
    DELIVERS_UNREQUESTED_MESSAGES("nothingArrivesBeforeItIsRequested"),
    DELIVERS_TWICE("envelopesArriveUnchangedAndInOrderInBothDirections"),
    LOSES_ONE_IN_TEN("envelopesArriveUnchangedAndInOrderInBothDirections"),
    REORDERS_ONE_IN_TEN("envelopesArriveUnchangedAndInOrderInBothDirections"),
    LOSES_SECRETS("everyKindOfEnvelopeArrivesUnchanged"),
    LOSES_LARGE_MESSAGES("largeEnvelopeArrivesIntact"),
    NEVER_WRITABLE_AGAIN("fullLinkReportsWhenItIsWritableAgain"),
    IGNORES_THE_WINDOW("fullLinkReportsWhenItIsWritableAgain"),
    SHARES_ONE_WINDOW("stalledLinkDoesNotBlockOtherLinks"),
    NO_REASON_FOR_THE_ACCEPTOR("acceptorIsNotifiedWhenTheDialerAborts"),
    UNDECLARED_REASON_FOR_THE_ACCEPTOR("acceptorIsNotifiedWhenTheDialerAborts"),
    DROPS_ABORT_REASONS("dialerReceivesTheAbortReason"),
    FINISHES_BY_ABORTING("finishedLinkDeliversAllMessagesBeforeItCompletes"),
    REPORTS_ENDS_TWICE("simultaneousCloseIsReportedOnceOnEachSide"),
    REPORTS_ONLY_FAILURES("acceptorCanFinishALinkToo"),
    REPORTS_OVERSIZED_AS_FAILED("oversizedMessageClosesOnlyItsOwnLink"),
    REPORTS_ENDS_OF_CLOSED_LINKS("callsForALinkThatIsDownAreIgnored"),
    ACCEPTS_WRITES_AFTER_THE_END("callsForALinkThatIsDownAreIgnored"),
    REPORTS_AFTER_CLOSE("nothingIsReportedAfterClose"),
    HIDES_DIALS_TO_MALFORMED_ENDPOINTS("dialToAMalformedEndpointFailsOnce"),
    IGNORES_ABORTS("linkAbortedDuringTheDialGoesDownOnce"),
    REPORTS_PROGRESS_OF_SMALL_MESSAGES("progressIsReportedOnlyForLargeMessagesAndInBothDirections"),
    LOSES_EVERY_HUNDREDTH("allMessagesArriveIfTheWriterRespectsBackpressure"),
    DIALER_IGNORES_REQUESTS("onlyRequestedMessagesReachTheDialer"),
    ACCEPTOR_IGNORES_THE_WINDOW("fullInboundLinkReportsWhenItIsWritableAgain"),
    ACCEPTOR_IS_NEVER_WRITABLE_AGAIN("fullInboundLinkReportsWhenItIsWritableAgain"),
    PING_THROWS_FOR_A_MALFORMED_ENDPOINT("pingToAMalformedEndpointFails"),
    PINGS_AN_ENDPOINT_ONLY_ONCE("eachPingIsReportedWithItsToken"),
    ABORT_CLOSES_A_SHARED_CONNECTION("linksToOneNodeCloseSeparately"),
    CLOSE_FINISHES_INBOUND_LINKS("closeEndsInboundLinksToo"),
    REQUEST_THROWS_FOR_AN_UNKNOWN_LINK("callsForAnUnknownLinkAreIgnored"),
    KEEPS_LINKS_AFTER_CLOSE("dialToAStoppedNodeFails");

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
  void transportWithoutABugPassesAllTests() {
    PlantedBug.assertPassesWithoutABug(Planted.class, TESTS.stream());
  }

  @Test
  void eachTestFindsSomeBug() {
    assertThat(Stream.of(Bug.values()).map(bug -> bug.test)).containsAll(TESTS);
  }

  /** The contract for the in-memory transport with one planted bug. */
  static final class Planted extends MemoryCommTest {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    @Override
    CommStation station(Comm comm, Endpoint endpoint) {
      return new CommStation(
          new BuggyComm(comm, planted.get(Bug.class)),
          new CommRecorder(Duration.ofMillis(20)),
          () -> endpoint);
    }

    @Override
    protected boolean secured() {
      return planted.get(Bug.class) != Bug.DECLARED_AS_UNSECURED;
    }

    @Override
    protected boolean tellsTheDialledSideWhy() {
      return planted.get(Bug.class) != Bug.UNDECLARED_REASON_FOR_THE_ACCEPTOR;
    }
  }

  private static final class BuggyComm extends ModifiedComm {
    private final @Nullable Bug bug;
    private final Set<LinkId> up = new TreeSet<>();
    private final Set<LinkId> down = new TreeSet<>();
    private final Map<LinkId, Envelope> held = new TreeMap<>();
    private final Set<Endpoint> pinged = new HashSet<>();
    private int written;
    private boolean dialed;
    private boolean full;

    BuggyComm(Comm correct, @Nullable Bug bug) {
      super(correct);
      this.bug = bug;
    }

    // ---- calls from the node

    @Override
    public void start(CommListener listener) {
      hideFailure(Bug.IGNORES_AN_ADDRESS_IN_USE, () -> super.start(listener));
    }

    @Override
    public void dial(LinkId link, Endpoint endpoint) {
      dialed = true;
      if (bug == Bug.HIDES_DIALS_TO_MALFORMED_ENDPOINTS && !endpoint.isDialable()) {
        return;
      }
      hideFailure(Bug.ACCEPTS_USED_LINK_IDS, () -> super.dial(link, endpoint));
    }

    private void hideFailure(Bug hiding, Runnable call) {
      try {
        call.run();
      } catch (CommException | IllegalArgumentException e) {
        if (bug != hiding) {
          throw e;
        }
      }
    }

    @Override
    public void request(LinkId link, int messages) {
      if (bug == Bug.REQUEST_THROWS_FOR_AN_UNKNOWN_LINK && !up.contains(link)) {
        throw new IllegalStateException("unknown link");
      }
      super.request(link, bug == Bug.REQUESTS_ONE_TOO_MANY ? messages + 1 : messages);
    }

    @Override
    public boolean write(LinkId link, Envelope envelope) {
      written++;
      return switch (bug) {
        case LOSES_ONE_IN_TEN -> written % 10 == 0 || super.write(link, envelope);
        case LOSES_EVERY_HUNDREDTH -> written % 100 == 0 || super.write(link, envelope);
        case ACCEPTOR_IGNORES_THE_WINDOW -> super.write(link, envelope) || link.isInbound();
        case REORDERS_ONE_IN_TEN -> writeOutOfOrder(link, envelope);
        case LOSES_SECRETS -> super.write(link, envelope.withoutSecret());
        case LOSES_LARGE_MESSAGES -> envelope.weight() > 4_000_000 || super.write(link, envelope);
        case ACCEPTS_WRITES_AFTER_THE_END -> super.write(link, envelope) || down.contains(link);
        case SHARES_ONE_WINDOW -> {
          full = full || !super.write(link, envelope);
          yield !full;
        }
        case null, default -> super.write(link, envelope) || bug == Bug.IGNORES_THE_WINDOW;
      };
    }

    private boolean writeOutOfOrder(LinkId link, Envelope envelope) {
      if (written % 10 == 0) {
        held.put(link, envelope);
        return true;
      }
      boolean more = super.write(link, envelope);
      Envelope overtaken = held.remove(link);
      return overtaken == null ? more : super.write(link, overtaken);
    }

    @Override
    public void finish(LinkId link) {
      if (bug == Bug.FINISHES_BY_ABORTING) {
        super.abort(link, "finished");
      } else {
        super.finish(link);
      }
    }

    @Override
    public void abort(LinkId link, String reason) {
      if (bug == Bug.IGNORES_ABORTS) {
        return;
      }
      if (bug == Bug.ABORT_CLOSES_A_SHARED_CONNECTION) {
        List.copyOf(up).forEach(other -> super.abort(other, reason));
      }
      super.abort(link, bug == Bug.DROPS_ABORT_REASONS ? "" : reason);
      if (bug == Bug.REPORTS_ENDS_OF_CLOSED_LINKS) {
        super.linkDown(link, LinkEnd.CLOSED_HERE, reason);
      }
    }

    @Override
    public void ping(long token, Endpoint endpoint) {
      if (bug == Bug.PING_THROWS_FOR_A_MALFORMED_ENDPOINT && !endpoint.isDialable()) {
        throw new IllegalArgumentException("malformed endpoint");
      }
      if (pinged.add(endpoint) || bug != Bug.PINGS_AN_ENDPOINT_ONLY_ONCE) {
        super.ping(token, endpoint);
      }
      if (bug == Bug.REPORTS_AFTER_CLOSE) {
        super.pinged(token, true, "");
      }
    }

    @Override
    public void close() {
      if (bug == Bug.CLOSE_FINISHES_INBOUND_LINKS) {
        List.copyOf(up).stream().filter(LinkId::isInbound).forEach(super::finish);
      }
      if (bug != Bug.KEEPS_LINKS_AFTER_CLOSE) {
        super.close();
      }
    }

    // ---- reports to the node

    @Override
    public void linkUp(LinkId link, LinkInfo info) {
      up.add(link);
      if (bug == Bug.REJECTS_INBOUND_LINKS_AFTER_A_DIAL && dialed && link.isInbound()) {
        super.abort(link, "dialed before");
        return;
      }
      Bytes remoteHash =
          bug == Bug.SAME_CERTIFICATE_FOR_ALL ? MemoryNetwork.tlsHash("all") : info.remoteTlsHash();
      super.linkUp(
          link, new LinkInfo(info.secured(), info.ownTlsHash(), remoteHash, info.remoteAddress()));
      if (bug == Bug.DELIVERS_UNREQUESTED_MESSAGES
          || (bug == Bug.DIALER_IGNORES_REQUESTS && !link.isInbound())) {
        super.request(link, 100);
      }
    }

    @Override
    public void received(LinkId link, Envelope envelope) {
      if (bug == Bug.REPORTS_PROGRESS_OF_SMALL_MESSAGES) {
        super.receiving(link, envelope.payload().length());
      }
      super.received(link, envelope);
      if (bug == Bug.DELIVERS_TWICE) {
        super.received(link, envelope);
      }
    }

    @Override
    public void writable(LinkId link) {
      full = false;
      if (bug != Bug.NEVER_WRITABLE_AGAIN
          && !(bug == Bug.ACCEPTOR_IS_NEVER_WRITABLE_AGAIN && link.isInbound())) {
        super.writable(link);
      }
    }

    @Override
    public void linkDown(LinkId link, LinkEnd cause, String detail) {
      down.add(link);
      if (bug == Bug.HIDES_FAILED_DIALS && !up.contains(link)) {
        return;
      }
      boolean asFailure =
          bug == Bug.REPORTS_ONLY_FAILURES
              || (bug == Bug.REPORTS_OVERSIZED_AS_FAILED && cause == LinkEnd.OVERSIZED);
      boolean withoutReason = bug == Bug.NO_REASON_FOR_THE_ACCEPTOR && link.isInbound();
      super.linkDown(link, asFailure ? LinkEnd.FAILED : cause, withoutReason ? "" : detail);
      if (bug == Bug.REPORTS_ENDS_TWICE) {
        super.linkDown(link, cause, detail);
      }
    }

    @Override
    public void pinged(long token, boolean answered, String detail) {
      switch (bug) {
        case EVERY_PING_SUCCEEDS -> super.pinged(token, true, "");
        case EVERY_PING_FAILS -> super.pinged(token, false, "no answer");
        case null, default -> super.pinged(token, answered, detail);
      }
    }
  }
}
