// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.testkit.contracts.CommStation;
import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two nodes with a clock that stands still, so that everything arrives within a round trip. */
@Timeout(300)
class ReceiveWindowTunerTest {

  private static final int WINDOW = 64 * 1024;
  private static final int PIECE = 16 * 1024;
  private static final long LIMIT = 16 * WINDOW;

  /** From one window to sixteen; then there is not enough left to double it. */
  private static final long MOST = 15 * WINDOW;

  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger readings = new AtomicInteger();
  private final ReceiveWindowTuner windows = new ReceiveWindowTuner(LIMIT, this::time);
  private final TestNodes nodes =
      new TestNodes(new GrpcTransports(2, 10, InetAddress::getAllByName, windows));
  private final CommStation dialing = started();
  private final CommStation dialed = started();
  private final LinkId out = dialing.connect(1, dialed);
  private final LinkId in = dialed.recorder().awaitInbound().link();

  private long time() {
    readings.incrementAndGet();
    return now.get();
  }

  private CommStation started() {
    GrpcLimits.Sizes defaults = GrpcLimits.Sizes.DEFAULTS;
    return nodes.startedPlaintext(settings ->
        settings.withLimits(
            new GrpcLimits(
                new GrpcLimits.Sizes(defaults.receive(), defaults.send(), defaults.first(), WINDOW),
                GrpcLimits.Counts.DEFAULTS)));
  }

  @AfterEach
  void closedStreamsReturnWhatTheyHad() {
    nodes.close();
    assertThat(windows.granted()).isZero();
  }

  @Test
  void windowOfAnInboundLinkGrowsWithinTheLimit() {
    while (windows.granted() < MOST) {
      send(dialing, out, dialed, in);
    }
    for (int i = 0; i < 2 * LIMIT / PIECE; i++) {
      send(dialing, out, dialed, in);
    }

    assertThat(windows.granted()).isEqualTo(MOST);
  }

  @Test
  void windowOfAnOutboundLinkGrows() {
    while (windows.granted() < MOST) {
      send(dialed, in, dialing, out);
    }
  }

  @Test
  void windowThatDoesNotDelayTheSenderStays() {
    measureTheRoundTrip();
    now.addAndGet(1_000_000_000);
    for (int i = 0; i < WINDOW / PIECE; i++) {
      send(dialing, out, dialed, in);
    }

    assertThat(windows.granted()).isZero();
  }

  @Test
  void windowThatFillsWithinMillisecondsGrowsEvenIfTheRoundTripIsShorter() {
    measureTheRoundTrip();
    now.addAndGet(10_000_000);
    send(dialing, out, dialed, in);
    send(dialed, in, dialing, out);

    assertThat(windows.granted()).isEqualTo(WINDOW);
  }

  /**
   * The clock is read when a window begins and ends, and when a ping leaves and its answer comes.
   */
  @Test
  void windowCausesOnePingHoweverSmallTheMessages() {
    for (int i = 0; i < WINDOW / 1024; i++) {
      send(dialing, out, dialed, in, 1024);
    }

    assertThat(readings.get()).isBetween(1, 8);
  }

  /** Half of a window causes a ping, which is answered before the last message. */
  private void measureTheRoundTrip() {
    send(dialing, out, dialed, in);
    send(dialing, out, dialed, in);
    send(dialed, in, dialing, out);
    send(dialing, out, dialed, in);
  }

  private static void send(CommStation from, LinkId way, CommStation to, LinkId arrival) {
    send(from, way, to, arrival, PIECE);
  }

  private static void send(
      CommStation from, LinkId way, CommStation to, LinkId arrival, int length) {
    int next = to.recorder().envelopes(arrival).size() + 1;
    to.comm().request(arrival, 1);
    from.comm().write(way, TestEnvelopes.ofBytes(length));
    to.recorder().awaitEnvelopes(arrival, next);
  }
}
