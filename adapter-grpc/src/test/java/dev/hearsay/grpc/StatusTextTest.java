// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusTextTest {

  @Test
  void textContainsCodeDescriptionAndRootCause() {
    Status status =
        Status.INTERNAL
            .withDescription("no frame")
            .withCause(new IllegalStateException("outer", new IOException("end of stream")));

    assertThat(StatusText.of(status)).isEqualTo("INTERNAL: no frame: end of stream");
  }

  @Test
  void failureOfAConnectionIsItsRootCause() {
    Status status =
        Status.UNAVAILABLE
            .withDescription("io exception\nChannel Pipeline: [SslHandler#0, Tail#0]")
            .withCause(new IllegalStateException("outer", new IOException("connection refused")));

    assertThat(StatusText.of(status)).isEqualTo("connection refused");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Received fatal alert: unknown_ca",
        "error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA"
      })
  void alertOfTheOtherSideSaysWhoseCertificateIsRefused(String alert) {
    assertThat(StatusText.of(new IOException(alert)))
        .isEqualTo("the other side does not accept this node's TLS certificate (unknown_ca)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Received fatal alert: internal_error",
        "error:10000438:SSL routines:OPENSSL_internal:TLSV1_ALERT_INTERNAL_ERROR"
      })
  void failureOfTheOtherSideIsToldAsSuch(String alert) {
    assertThat(StatusText.of(new IOException(alert)))
        .isEqualTo(
            "the other side aborted the handshake because of an internal error; see its log");
  }

  @Test
  void causeWithoutMessageIsNamedByItsClass() {
    assertThat(StatusText.of(Status.UNKNOWN.withCause(new IOException())))
        .isEqualTo("UNKNOWN: IOException");
  }

  @Test
  void remoteTextCannotForgeOrFloodLogEntries() {
    String forged = "a\r\nERROR b\u001b[31m\u2028c" + "x".repeat(10_000);

    String text = StatusText.of(Status.UNKNOWN.withDescription(forged));

    assertThat(text).startsWith("UNKNOWN: a ERROR b [31m c").hasSizeLessThan(310);
  }

  @Test
  void pipelineOfTheChannelIsOmitted() {
    Status status =
        Status.UNAVAILABLE.withDescription(
            "io exception\nChannel Pipeline: [SslHandler#0, Tail#0]");

    assertThat(StatusText.of(status)).isEqualTo("UNAVAILABLE: io exception");
  }
}
