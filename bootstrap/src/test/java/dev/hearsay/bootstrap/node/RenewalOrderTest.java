// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.SigningFunction;
import dev.hearsay.peer.operate.CredentialRenewal;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.ProviderException;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A renewal succeeds in any order, and nothing else replaces a node. */
@Tag("slow")
class RenewalOrderTest extends NodeFixture {
  private Path msp;
  private Path certificate;
  private Path key;
  private Path newCertificate;
  private Path newKey;
  private int loads;
  private int replacements;

  @BeforeEach
  void findFiles() {
    msp = folder.peer(0).mspFolder();
    certificate = msp.resolve("signcerts/" + folder.peer(0).name() + "-cert.pem");
    key = msp.resolve("keystore/priv_sk");
    Path other = folder.peer(1).mspFolder();
    newCertificate = other.resolve("signcerts/" + folder.peer(1).name() + "-cert.pem");
    newKey = other.resolve("keystore/priv_sk");
  }

  private CredentialWatcher watch(SigningFunction signer) {
    return new CredentialWatcher(
        new CredentialFiles(new PeerSettingsReader().read(folder.write("core.yaml"))),
        Clock.systemUTC(),
        () -> {
          loads++;
          BcCrypto.withSigner(CryptoSettings.of(msp, "Org1MSP"), signer);
          return () -> replacements++;
        },
        failure -> {});
  }

  /** Polls until the watcher has done everything that it does for the current files. */
  private static void settle(CredentialWatcher watcher) {
    for (int i = 0; i < 3 * CredentialRenewal.POLLS_BEFORE_WARNING; i++) {
      watcher.poll();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  private static byte[] sign(Path key, byte[] message) throws GeneralSecurityException {
    byte[] pkcs8 = PemFile.blocks(PemFile.read(key)).getFirst().content().toArray();
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(
        KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
    signature.update(message);
    return signature.sign();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void fileThatNamesARemoteKeyMayComeFirstOrLast(boolean isFirst) throws IOException {
    Path name = Files.writeString(msp.resolve("keystore/key-name"), "old");
    SigningFunction signer =
        message -> {
          if (Files.readString(name).equals("old")) {
            throw new KeyException("the key is retired");
          }
          return sign(newKey, message);
        };
    try (CredentialWatcher watcher = watch(signer)) {
      if (isFirst) {
        Files.writeString(name, "new");
        settle(watcher);
      }
      copy(newCertificate, certificate);
      settle(watcher);
      assertThat(loads).isOne();

      Files.writeString(name, "new");
      settle(watcher);

      assertThat(replacements).isOne();
    }
  }

  @Test
  void keyServiceMaySwitchToTheNewKeyAfterTheCertificate() throws IOException {
    Path remote = Files.move(key, temporary.resolve("remote"));
    try (CredentialWatcher watcher = watch(message -> sign(remote, message))) {
      copy(newCertificate, certificate);
      settle(watcher);
      assertThat(replacements).isZero();

      copy(newKey, remote);
      settle(watcher);

      assertThat(replacements).isOne();
    }
  }

  @Test
  void keyMayBeMovedIntoPlaceAfterTheCertificate() throws IOException {
    Files.delete(key);
    Path staged = Files.copy(newKey, msp.resolve("keystore/staged"));
    SigningFunction signer =
        message -> {
          if (!Files.exists(key)) {
            throw new KeyException("no key");
          }
          return sign(key, message);
        };
    try (CredentialWatcher watcher = watch(signer)) {
      copy(newCertificate, certificate);
      settle(watcher);

      Files.move(staged, key);
      settle(watcher);

      assertThat(replacements).isOne();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"old.pem", "signcerts/z-old.pem"})
  void oldCertificateMayBeMovedAsideLast(String aside) throws IOException {
    copy(newCertificate, msp.resolve("signcerts/renewed.pem"));
    try (CredentialWatcher watcher = watch(message -> sign(newKey, message))) {
      Files.move(certificate, msp.resolve(aside));
      settle(watcher);

      assertThat(replacements).isOne();
    }
  }

  @Test
  void tokensAndStrayFilesDoNotReplaceAHealthyNode() throws IOException {
    try (CredentialWatcher watcher = watch(message -> sign(key, message))) {
      // The digit 0 is also the first byte of DER.
      for (String token : List.of("hvs.token", "0b7e6c1a-token\n")) {
        for (String file : List.of("token", "keystore/token", "signcerts/token")) {
          Files.writeString(msp.resolve(file), token);
          settle(watcher);
        }
      }
      copy(key, msp.resolve("keystore/backup"));
      for (String file : List.of("next.pem", "keystore/next.pem")) {
        copy(newCertificate, msp.resolve(file));
        settle(watcher);
      }

      assertThat(loads).isZero();
    }
  }

  @Test
  void renewalThatKeepsBothKeysForAWhileReplacesTheNodeOnce() throws IOException {
    try (CredentialWatcher watcher = watch(message -> sign(newKey, message))) {
      copy(newKey, msp.resolve("keystore/new_sk"));
      settle(watcher);
      assertThat(loads).isZero();

      copy(newCertificate, certificate);
      settle(watcher);
      Files.delete(key);
      settle(watcher);

      assertThat(replacements).isOne();
    }
  }

  @Test
  void certificateThatTheConfigurationNamesIsNotAStrayFile() throws IOException {
    Files.writeString(
        msp.resolve("config.yaml"), "NodeOUs: {PeerOUIdentifier: {Certificate: ca.pem}}");
    try (CredentialWatcher watcher = watch(message -> sign(key, message))) {
      copy(newCertificate, msp.resolve("ca.pem"));
      settle(watcher);

      assertThat(loads).isOne();
    }
  }

  static Stream<Exception> wrongPins() {
    return Stream.of(new LoginException("wrong PIN"), new ProviderException("CKR_PIN_INCORRECT"));
  }

  @ParameterizedTest
  @MethodSource("wrongPins")
  void wrongPinIsNotRetriedWhenOtherFilesChange(Exception refusal) throws IOException {
    SigningFunction signer =
        message -> {
          throw refusal;
        };
    try (CredentialWatcher watcher = watch(signer)) {
      copy(newCertificate, certificate);
      settle(watcher);
      Files.writeString(msp.resolve("keystore/notes"), "renewed today");
      settle(watcher);

      assertThat(loads).isOne();
    }
  }
}
