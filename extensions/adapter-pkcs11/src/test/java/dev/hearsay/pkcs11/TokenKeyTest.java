// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.Cryptoki.PinState;
import dev.hearsay.pkcs11.Cryptoki.Token;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@WithSoftHsm
final class TokenKeyTest {

  private static final Bytes MESSAGE = Bytes.utf8("heartbeat");
  private static final String SHA2 = "SHA256withECDSA";
  private static final Bytes UNKNOWN = Bytes.hex("00");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "secp256r1, SHA256withECDSA, 01",
    "secp384r1, SHA256withECDSA, 02",
    "secp256r1, SHA3-256withECDSA, 03"
  })
  void keyWithoutCertificateSigns(String curve, String algorithm, String id) throws Exception {
    KeyPair keys = stored(curve, id);

    TokenKey key = TokenKey.open(settings(SoftHsm.TOKEN), Bytes.hex(id));

    assertThat(verifies(keys, algorithm, key)).isTrue();
    assertThat(key.getEncoded()).isNull();
  }

  private static boolean verifies(KeyPair keys, String algorithm, TokenKey key)
      throws GeneralSecurityException {
    Signature signer = Signature.getInstance(algorithm, TokenKey.provider());
    signer.initSign(key);
    signer.update(MESSAGE.toArray());
    byte[] signature = signer.sign();
    Signature verifier = Signature.getInstance(algorithm);
    verifier.initVerify(keys.getPublic());
    verifier.update(MESSAGE.toArray());
    return verifier.verify(signature);
  }

  @Test
  void exclusiveKeySignsAgainAfterTheHsmWasDisconnected() throws Exception {
    KeyPair keys = stored("secp256r1", "04");
    TokenKey key = TokenKey.openExclusive(settings(SoftHsm.TOKEN), Bytes.hex("04"));

    SoftHsm.setConnected(false);
    try {
      assertThatExceptionOfType(TokenException.class)
          .isThrownBy(() -> verifies(keys, SHA2, key))
          .withMessageContaining("; ")
          .withMessageNotContainingAny(SoftHsm.PIN, "\n");
    } finally {
      SoftHsm.setConnected(true);
    }

    assertThat(verifies(keys, SHA2, key)).isTrue();
  }

  @Test
  void missingKeyIsReported() {
    assertReported(
        settings(SoftHsm.TOKEN), "token 'peers' of", "has no private key with the ID 00; use");
  }

  @Test
  void missingTokenIsReportedWithThoseThatAreThere() {
    assertReported(
        settings("nobody"), "has no token with the label 'nobody'; correct", "'peers'", "'locked'");
  }

  @Test
  void allTokensWithTheLabelAreSearched() {
    assertReported(settings(SoftHsm.TWICE), "token 'twice' of", "has no private key with the ID");
  }

  @Test
  void tokenInfoHasSerialNumberAndPinState() throws CryptokiException {
    Cryptoki library = new NativeCryptoki(SoftHsm.library());
    assertReported(new TokenSettings(SoftHsm.library(), SoftHsm.LOCKED, "87654321"), "rejected");
    List<Token> tokens = new ArrayList<>();
    for (long slot : library.getSlotList()) {
      tokens.add(library.getTokenInfo(slot));
    }

    assertThat(tokens)
        .filteredOn(token -> !token.label().isEmpty())
        .allSatisfy(token -> assertThat(token.serialNumber()).matches("[0-9a-f]{16}"))
        .extracting(Token::label, Token::pinState)
        .contains(
            tuple(SoftHsm.LOCKED, PinState.SOME_FAILURES),
            tuple(SoftHsm.TOKEN, PinState.NO_FAILURES));
  }

  @Test
  void wrongPinIsReported() {
    TokenSettings wrong = new TokenSettings(SoftHsm.library(), SoftHsm.LOCKED, "12345678");

    assertReported(wrong, "token 'locked' of", "rejected the PIN", "CKR_PIN_INCORRECT", "correct");
    assertThat(wrong.toString()).doesNotContain(wrong.pin());
  }

  @Test
  void missingLibraryIsReported() {
    Path nowhere = folder.resolve("libmodule.so");

    assertReported(
        new TokenSettings(nowhere.toString(), SoftHsm.TOKEN, SoftHsm.PIN),
        "no such file: " + nowhere + "; install");
  }

  @ParameterizedTest
  @ValueSource(strings = {"libmissing-module.so", "/etc/passwd", "libm.so.6"})
  void otherLibraryIsReported(String name) {
    assertReported(
        new TokenSettings(name, SoftHsm.TOKEN, SoftHsm.PIN),
        "the library " + name + " cannot be loaded: ",
        "; specify the HSM's PKCS #11 library");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void fileThatIsNoLibraryIsReportedWithTheLoadersReason() throws IOException {
    Path text = Files.writeString(folder.resolve("libtext.so"), "not a library\n".repeat(100));

    assertReported(
        new TokenSettings(text.toString(), SoftHsm.TOKEN, SoftHsm.PIN),
        "cannot be loaded: " + text + ": ",
        "ELF");
  }

  /** Renames something that a copy of SoftHSM needs. The names have the same length. */
  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @CsvSource({"libstdc++.so, libabsent.so", "pthread_mutex_lock, an_absent_function"})
  void missingDependencyIsNamed(String needed, String absent) throws IOException {
    String content = Files.readString(Path.of(SoftHsm.library()), ISO_8859_1);
    Path copy = folder.resolve("libmodule.so");
    Files.writeString(copy, content.replace(needed, absent), ISO_8859_1);

    assertReported(
        new TokenSettings(copy.toString(), SoftHsm.TOKEN, SoftHsm.PIN),
        absent,
        "install its dependencies");
  }

  private static void assertReported(TokenSettings settings, String... parts) {
    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(() -> TokenKey.open(settings, UNKNOWN))
        .withMessageContainingAll(parts)
        .withMessageNotContainingAny(settings.pin(), "\n");
  }

  private static TokenSettings settings(String label) {
    return new TokenSettings(SoftHsm.library(), label, SoftHsm.PIN);
  }

  private KeyPair stored(String curve, String id) throws GeneralSecurityException, IOException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec(curve));
    KeyPair keys = generator.generateKeyPair();
    Path file = folder.resolve(id);
    Files.write(file, PemBlock.encode("PRIVATE KEY", keys.getPrivate().getEncoded()).toArray());
    SoftHsm.store(file, id);
    return keys;
  }
}
