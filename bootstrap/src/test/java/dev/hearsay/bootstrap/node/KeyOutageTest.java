// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.port.SigningException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class KeyOutageTest {
  @Test
  void configurationErrorIsAnOutageOnlyIfSigningCausedIt() {
    var failure = new CryptoConfigurationException("cert.pem", "it cannot be used", "check it");
    assertThat(KeyOutage.caused(failure)).isFalse();

    failure.initCause(new SigningException("no answer", new IOException()));

    assertThat(KeyOutage.caused(failure)).isTrue();
  }
}
