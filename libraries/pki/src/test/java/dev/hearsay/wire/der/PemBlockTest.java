// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PemBlockTest {

  private static final String BLOCK =
      "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----\n";

  @Test
  void blockIsEncodedAsInFabric() {
    byte[] content = new byte[100];
    String pem = PemBlock.encode("CERTIFICATE", content).toUtf8();
    assertThat(pem.lines().skip(1).findFirst().orElseThrow()).hasSize(64);
    assertThat(pem).endsWith("-----END CERTIFICATE-----\n").doesNotContain("\r");
    assertThat(PemBlock.first(Bytes.utf8(pem)))
        .contains(new PemBlock("CERTIFICATE", false, Bytes.wrap(content)));
    assertThat(PemBlock.encode("CERTIFICATE", new byte[] {1, 2, 3}).toUtf8()).isEqualTo(BLOCK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "text before\n" + BLOCK,
        "-----BEGIN CERTIFICATE-----\nAAAA\n" + BLOCK,
        "\n \n-----BEGIN CERTIFICATE-----\r\n\nAQID\n\n-----END CERTIFICATE-----\n",
        "-----BEGIN NOTHING-----\n" + BLOCK,
        "-----BEGIN CERTIFICATE-----\r\nAQID\r\n-----END CERTIFICATE-----\r\n",
        "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----",
        "-----BEGIN CERTIFICATE-----\nAQ\nID\n-----END CERTIFICATE-----\n",
        "-----BEGIN CERTIFICATE-----\nAQ ID\n-----END CERTIFICATE-----\n",
        "-----BEGIN CERTIFICATE-----\nName: value\n\nAQID\n-----END CERTIFICATE-----\n",
        "-----BEGIN CERTIFICATE-----   \n  AQID  \n-----END CERTIFICATE-----  \n"
      })
  void toleratedFormatsAreParsed(String text) {
    PemBlock expected = new PemBlock("CERTIFICATE", false, Bytes.hex("010203"));
    assertThat(PemBlock.first(Bytes.utf8(text))).contains(expected);
    assertThat(PemBlock.only(Bytes.utf8(text))).contains(expected);
  }

  @Test
  void onlyBlockIsFollowedByNothing() {
    for (String rest : new String[] {"\n", " ", "\u001a", "\nbye\n", BLOCK}) {
      assertThat(PemBlock.first(Bytes.utf8(BLOCK + rest))).isPresent();
      assertThat(PemBlock.only(Bytes.utf8(BLOCK + rest))).isEmpty();
    }
  }

  @Test
  void typeCanBeEmpty() {
    assertThat(PemBlock.first(Bytes.utf8("-----BEGIN -----\nAQID\n-----END -----\n")))
        .map(PemBlock::type)
        .contains("");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "AQID",
        "-----BEGIN CERTIFICATE-----",
        "-----BEGIN CERTIFICATE-----\nAQID\n",
        "-----BEGIN CERTIFICATE-----\nAQID\n-----END OTHER-----\n",
        "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE----- and more\n",
        "-----BEGIN CERTIFICATE-----\nAQI\n-----END CERTIFICATE-----\n",
        "-----BEGIN CERTIFICATE-----\nA*ID\n-----END CERTIFICATE-----\n",
        "x-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----\n",
        "-----BEGIN \n-----END -----\n"
      })
  void invalidBlocksAreRejected(String text) {
    assertThat(PemBlock.first(Bytes.utf8(text))).isEmpty();
  }

  @Test
  void malformedBlockIsSkippedUpToItsEnd() {
    String begins = "-----BEGIN CERTIFICATE-----\n".repeat(1_000);
    String malformed = begins + "!\n-----END CERTIFICATE-----\n";

    assertThat(PemBlock.only(Bytes.utf8(malformed + BLOCK))).isPresent();
  }

  @Test
  void searchEndsAfterEightMalformedBlocks() {
    String malformed = "-----BEGIN CERTIFICATE-----\n!\n-----END CERTIFICATE-----\n";

    assertThat(PemBlock.first(Bytes.utf8(malformed.repeat(7) + BLOCK))).isPresent();
    assertThat(PemBlock.first(Bytes.utf8(malformed.repeat(8) + BLOCK))).isEmpty();
  }

  @Test
  void randomTextNeverCausesAnException() {
    Random random = new Random(3);
    byte[] good = BLOCK.getBytes(StandardCharsets.US_ASCII);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = good.clone();
      for (int j = 0; j < 3; j++) {
        bytes[random.nextInt(bytes.length)] = (byte) "-\n BEGIND:=A".charAt(random.nextInt(12));
      }
      assertThat(PemBlock.first(Bytes.wrap(bytes))).isNotNull();
    }
  }
}
