// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PemFileTest {

  private static final String CERTIFICATE =
      "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----\n";
  private static final PemBlock DECODED = new PemBlock("CERTIFICATE", false, Bytes.hex("010203"));

  private static List<PemBlock> blocks(String text) {
    return PemFile.blocks(Bytes.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CERTIFICATE,
        "-----BEGIN CERTIFICATE-----\r\nAQID\r\n-----END CERTIFICATE-----\r\n",
        "-----BEGIN CERTIFICATE-----\r\nAQID  \n-----END CERTIFICATE-----  \n",
        "\"-----BEGIN CERTIFICATE----- AQID -----END CERTIFICATE-----\"",
        "for you: -----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE----- bye",
        "Node:\n\u00ef\u00bb\u00bf" + CERTIFICATE,
        "-----BEGIN CERTIFICATE-----\rAQID\r-----END CERTIFICATE-----",
        "-----BEGIN CERTIFICATE-----\n\nAQ\n\nID\n\n-----END CERTIFICATE-----\n",
        "-----BEGIN CERTIFICATE-----AQID-----END CERTIFICATE-----",
        "  -----BEGIN CERTIFICATE-----\n  AQ ID\n  -----END CERTIFICATE-----\n",
        "-----BEGIN CERTIFICATE-----\nName: value\n\nAQID\n-----END CERTIFICATE-----\n",
        "\u00ef\u00bb\u00bf" + CERTIFICATE,
        "0 the first one:\n" + CERTIFICATE + "\u001a",
        "-----BEGIN CERTIFICATE-----\nAAAA\n" + CERTIFICATE,
        CERTIFICATE + "-----BEGIN CERTIFICATE-----\nAAAA\n",
        CERTIFICATE + "-----BEGIN CERTIFICATE-----\nAAAA\n-----END OTHER-----\n"
      })
  void blockIsFoundHoweverItIsSaved(String text) {
    assertThat(blocks(text)).containsExactly(DECODED);
  }

  @Test
  void paddingIsOptional() {
    assertThat(blocks(CERTIFICATE.replace("AQID", "AQ")))
        .extracting(PemBlock::content)
        .containsExactly(Bytes.hex("01"));
  }

  @Test
  void utf16IsRecognizedByItsMark() {
    for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      Bytes file = Bytes.wrap(("\uFEFF" + CERTIFICATE).getBytes(charset));

      assertThat(PemFile.blocks(file)).as("%s", charset).containsExactly(DECODED);
      assertThat(PemFile.isPemOrDer(file)).isTrue();
    }
  }

  @Test
  void allBlocksAreFoundInOrder() {
    String parameters = "-----BEGIN EC PARAMETERS-----\nBAUG\n-----END EC PARAMETERS-----\n";
    String key = "-----BEGIN EC PRIVATE KEY-----\nBwgJ\n-----END EC PRIVATE KEY-----\n";

    assertThat(blocks(parameters + "text\n" + key + CERTIFICATE))
        .containsExactly(
            new PemBlock("EC PARAMETERS", false, Bytes.hex("040506")),
            new PemBlock("EC PRIVATE KEY", false, Bytes.hex("070809")),
            DECODED);
  }

  @Test
  void damagedBlockHasNoContent() {
    String damaged = CERTIFICATE.replace("AQID", "AQ*D");

    assertThat(blocks(damaged + CERTIFICATE))
        .containsExactly(new PemBlock("CERTIFICATE", false, Bytes.EMPTY), DECODED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAQID\n-----END ENCRYPTED PRIVATE KEY-----\n",
        "-----BEGIN PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nAQID\n-----END PRIVATE KEY-----\n"
      })
  void encryptedKeysAreRecognized(String text) {
    assertThat(blocks(text))
        .singleElement()
        .matches(PemBlock::encrypted)
        .matches(PemBlock::isPrivateKey);
  }

  @Test
  void fileInDerIsOneBlock() {
    Bytes der = Bytes.hex("3003020101");

    assertThat(PemFile.blocks(der)).containsExactly(new PemBlock("", false, der));
    assertThat(PemFile.isPemOrDer(der)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "hello", "-----BEGIN ", "-----END CERTIFICATE-----"})
  void otherTextHasNoBlock(String text) {
    assertThat(blocks(text)).isEmpty();
  }

  @Test
  void beginningOfADamagedFileIsEnoughToKnowItsFormat() {
    assertThat(PemFile.isPemOrDer(Bytes.utf8("-----BEGIN X509 CRL-----\nMI"))).isTrue();
    assertThat(PemFile.isPemOrDer(Bytes.utf8("hello"))).isFalse();
    assertThat(PemFile.isPemOrDer(Bytes.EMPTY)).isFalse();
  }

  @Test
  void fileWithTooManyBlocksHasNone() {
    String block = PemBlock.encode("DATA", new byte[1]).toUtf8();
    assertThat(PemFile.blocks(Bytes.utf8(block.repeat(10_000)))).hasSize(10_000);
    assertThat(PemFile.blocks(Bytes.utf8(block.repeat(10_001)))).isEmpty();
  }

  @Test
  void unreadableFileIsEmpty(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("node.pem"), "content");

    assertThat(PemFile.read(file)).isEqualTo(Bytes.utf8("content"));
    assertThat(PemFile.read(folder)).isEqualTo(Bytes.EMPTY);
    assertThat(PemFile.read(folder.resolve("missing.pem"))).isEqualTo(Bytes.EMPTY);
  }
}
