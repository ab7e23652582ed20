// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.connection.ConnectionSettings.Dialing;
import dev.hearsay.domain.connection.ConnectionSettings.Links;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ConnectionSettingsTest {

  private static final ConnectionSettings DEFAULTS = ConnectionSettings.defaults();

  @Test
  void defaultsAreThoseOfFabric() {
    assertThat(DEFAULTS.handshakeTimeout()).isEqualTo(Duration.ofSeconds(2));
    assertThat(DEFAULTS.lanes().messages()).isEqualTo(200);
    assertThat(DEFAULTS.dialing().longestBackOff()).isEqualTo(Duration.ofSeconds(25));
  }

  @Test
  void invalidLimitsAreRejectedByName() {
    assertRejected("handshakeTimeout", () -> DEFAULTS.withHandshakeTimeout(Duration.ZERO));
    assertRejected("grace", () -> DEFAULTS.withGrace(Duration.ofSeconds(-1)));
    assertRejected("maxPendingAcks", () -> DEFAULTS.withMaxPendingAcks(0));
    assertRejected("pendingHandshakes 100", () -> DEFAULTS.links().with(links -> links.total = 99));
    assertRejected("lane messages", () -> new ConnectionSettings.Lanes(0, 1, 1));
    assertRejected(
        "longestBackOff",
        () -> DEFAULTS.dialing().with(dialing -> dialing.longestBackOff = Duration.ofMillis(1)));
  }

  @Test
  void everyLinkLimitMustBePositive() {
    Links links = DEFAULTS.links();
    assertRejected("pendingHandshakes", () -> links.with(it -> it.pendingHandshakes = 0));
    assertRejected("inboundPerPeer", () -> links.with(it -> it.inboundPerPeer = 0));
    assertRejected("handshakeBytes", () -> links.with(it -> it.handshakeBytes = 0));
    assertRejected("window", () -> links.with(it -> it.window = 0));
    assertRejected("largeMessageBytes", () -> links.with(it -> it.largeMessageBytes = 0));
    assertRejected("readAheadBytes", () -> links.with(it -> it.readAheadBytes = 0));
  }

  @Test
  void everyDialLimitMustBePositive() {
    Dialing dials = DEFAULTS.dialing();
    assertRejected("concurrent dials", () -> dials.with(it -> it.concurrent = 0));
    assertRejected("waiting dials", () -> dials.with(it -> it.waiting = 0));
    assertRejected("dial timeout", () -> dials.with(it -> it.timeout = Duration.ZERO));
    assertRejected("attemptsBeforeDead", () -> dials.with(it -> it.attemptsBeforeDead = 0));
    assertRejected("firstBackOff", () -> dials.with(it -> it.firstBackOff = Duration.ZERO));
  }

  @Test
  void backOffMayBeAConstantDay() {
    Duration day = Duration.ofDays(1);
    assertThat(new Dialing(1, 1, day, 1, day, day).longestBackOff()).isEqualTo(day);
  }

  private static void assertRejected(String name, ThrowingCallable change) {
    assertThatIllegalArgumentException().isThrownBy(change).withMessageContaining(name);
  }
}
