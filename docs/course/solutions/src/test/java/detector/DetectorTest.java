// SPDX-License-Identifier: Apache-2.0
package detector;

import static org.assertj.core.api.Assertions.assertThat;

import detector.adapter.QueueNetwork;
import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.HeartbeatDetector;
import detector.domain.Network;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the behavior that {@link Detector} specifies, in virtual time. */
public class DetectorTest {
  private static final long START = 70_000;

  private long now = START;
  private final QueueNetwork memory = new QueueNetwork();
  private final Network b = memory.join("b");
  private final Network c = memory.join("c");
  private final Detector a = create(List.of("b", "c"), () -> now, memory.join("a"));

  /** Create every detector with this method, because the check overrides it to plant bugs. */
  protected Detector create(List<String> peers, Clock clock, Network network) {
    return new HeartbeatDetector(peers, clock, network);
  }

  private void tickAt(long millis) {
    now = START + millis;
    a.tick();
  }

  @Test
  void firstTickSendsAHeartbeatToEveryPeer() {
    tickAt(0);

    assertThat(b.receive()).contains("a");
    assertThat(c.receive()).contains("a");
  }

  @Test
  void nextHeartbeatIsDueAfterOneSecond() {
    tickAt(0);
    assertThat(b.receive()).isPresent();
    tickAt(999);
    assertThat(b.receive()).isEmpty();
    tickAt(1_000);
    assertThat(b.receive()).isPresent();
  }

  @Test
  void peerIsSuspectedAfterMoreThanFiveSeconds() {
    tickAt(5_000);
    assertThat(a.suspects()).isEmpty();
    tickAt(5_001);
    assertThat(a.suspects()).containsOnly("b", "c");
  }

  @Test
  void heartbeatClearsOnlyItsSender() {
    tickAt(6_000);
    b.send("a");
    tickAt(6_100);

    assertThat(a.suspects()).containsOnly("c");
  }

  @Test
  void oneTickTakesAllHeartbeats() {
    b.send("a");
    c.send("a");
    tickAt(6_000);

    assertThat(a.suspects()).isEmpty();
  }

  @Test
  void strangerIsNeverSuspected() {
    memory.join("stranger").send("a");
    tickAt(0);
    tickAt(6_000);

    assertThat(a.suspects()).doesNotContain("stranger");
  }
}
