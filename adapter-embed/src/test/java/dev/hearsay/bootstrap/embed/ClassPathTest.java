// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class path of these tests is that of a program which depends on this artifact alone. */
class ClassPathTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.google.inject.Guice",
        "picocli.CommandLine",
        "ch.qos.logback.classic.Logger",
        "dev.hearsay.testkit.simulation.Simulation",
        "dev.hearsay.testkit.examples.tls.TlsComm"
      })
  void embeddersDoNotGet(String type) {
    assertThatExceptionOfType(ClassNotFoundException.class).isThrownBy(() -> Class.forName(type));
  }
}
