// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The fixture for {@link CommContract}. It starts two transports, Alice's and Bob's, before each
 * test. Afterward, it closes them and fails the test if either called its listener in the wrong
 * order.
 *
 * <p>Methods such as {@link #secured()} describe optional capabilities of a transport. By default,
 * the tests expect every capability. If a subclass overrides one of these methods to return false,
 * the tests expect that capability to be absent.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class CommTestBed {

  private final List<CommStation> stations = new ArrayList<>();
  private CommStation alice;
  private CommStation bob;

  /** Creates an unstarted transport for the node {@code name} at an unused address. */
  protected abstract CommStation newStation(String name);

  /** Creates an unstarted transport at the address that {@code running} is already listening on. */
  protected abstract CommStation rivalOf(CommStation running);

  /** Returns a valid endpoint on which nothing is listening. */
  protected abstract Endpoint nobody();

  /**
   * Returns the maximum message size that the transports from {@link #newStation} accept, in bytes
   * and excluding framing. It must be at least 8 MiB, but small enough for a test to exceed it.
   */
  protected abstract int largestMessage();

  /**
   * Returns whether links use TLS, in which case each side knows the hash of the other's
   * certificate. The default is true.
   */
  protected boolean secured() {
    return true;
  }

  /**
   * Returns whether the accepting side receives the reason when the dialing side aborts a link. The
   * default is true. When the accepting side aborts a link, the dialing side must always receive
   * the reason.
   */
  protected boolean tellsTheDialledSideWhy() {
    return true;
  }

  /**
   * Returns whether the transport always reports the progress of a large message. The default is
   * true. Without these reports, a node closes a link on which one message takes longer than the
   * peer expiration timeout, so return false only if links are never slow.
   */
  protected boolean reportsProgress() {
    return true;
  }

  @BeforeEach
  void startTwoStations(TestInfo test) {
    alice = added(newStation("alice")).start();
    bob = added(newStation("bob")).start();
  }

  @AfterEach
  void closeAllAndCheckTheOrderOfReports() {
    stations.forEach(station -> station.comm().close());
    stations.forEach(station -> station.recorder().assertOrderly());
  }

  final CommStation alice() {
    return alice;
  }

  final CommStation bob() {
    return bob;
  }

  /** Registers {@code station} to be closed after the test. */
  final CommStation added(CommStation station) {
    stations.add(station);
    return station;
  }

  /**
   * Opens another link and sends an envelope in each direction. By the time this returns, the
   * transports have finished all earlier work, so a test can check that something did not happen.
   */
  final void awaitRoundTripOnAnotherLink() {
    long linksBefore = bob.recorder().reports(CommReport.Up.class).size();
    LinkId out = alice.connect(1_000 + linksBefore, bob);
    bob.recorder()
        .awaitThat(
            "another link", () -> bob.recorder().reports(CommReport.Up.class).size() > linksBefore);
    LinkId in = bob.recorder().reports(CommReport.Up.class).getLast().link();
    alice.comm().request(out, 1);
    bob.comm().request(in, 1);
    alice.writeAll(out, envelopes("there", 1));
    bob.recorder().awaitEnvelopes(in, 1);
    bob.writeAll(in, envelopes("back", 1));
    alice.recorder().awaitEnvelopes(out, 1);
  }

  /** Returns {@code count} different envelopes that contain {@code text}. */
  static List<Envelope> envelopes(String text, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Envelope.signed(Bytes.utf8(text + " " + i), Bytes.utf8("signed " + i)))
        .toList();
  }
}
