// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class Pkcs8Test {

  @ParameterizedTest
  @ValueSource(strings = {"EC", "RSA"})
  void olderFormatsGetTheAlgorithmOfTheCertificate(String algorithm)
      throws GeneralSecurityException {
    KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
    byte[] pkcs8 = keys.getPrivate().getEncoded();
    byte[] certified = keys.getPublic().getEncoded();
    byte[] alone = Der.content(Der.children(pkcs8, Der.SEQUENCE).get(2), 4).orElseThrow();

    assertThat(Pkcs8.of(Bytes.wrap(alone), certified)).isEqualTo(pkcs8);
    assertThat(Pkcs8.of(Bytes.wrap(pkcs8), certified)).isEqualTo(pkcs8);
  }

  @Test
  void malformedKeyStaysAsItIs() {
    assertThat(Pkcs8.of(Bytes.hex("010203"), new byte[0])).containsExactly(1, 2, 3);
  }
}
