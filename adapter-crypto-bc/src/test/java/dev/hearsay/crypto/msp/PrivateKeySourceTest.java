// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestModule;
import dev.hearsay.crypto.fixture.TestNetworks;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.signature.SigningFunction;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes whose private key is in no file. */
final class PrivateKeySourceTest {

  private static final Bytes MESSAGE = Bytes.utf8("heartbeat");

  private final TestModule module = new TestModule();
  @TempDir private Path temporary;

  @ParameterizedTest
  @EnumSource(names = {"P256", "P384"})
  void keyWhoseBytesAreSecretSigns(KeyAlgorithm algorithm) throws GeneralSecurityException {
    Member node = peers(algorithm).getFirst();

    MessageCryptoService service = open(node, moveKeyOf(node));

    for (int i = 0; i < 20; i++) { // a signature with high S, which others reject, is as likely
      assertThat(service.verify(service.self(), service.sign(MESSAGE), MESSAGE)).isTrue();
    }
  }

  @Test
  void registeredProviderIsFoundByTheKey() throws GeneralSecurityException {
    Member node = peers(KeyAlgorithm.P256).getFirst();
    PrivateKey key = takeKeyOf(node);

    MessageCryptoService service = open(node, _ -> new PrivateKeySource.Found(key, null));

    assertThat(service.verify(service.self(), service.sign(MESSAGE), MESSAGE)).isTrue();
  }

  @Test
  void keyOfAnotherCertificateIsReported() throws GeneralSecurityException {
    List<Member> peers = peers(KeyAlgorithm.P256);
    PrivateKeySource other = moveKeyOf(peers.getLast());

    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(() -> open(peers.getFirst(), other))
        .withMessageContainingAll(
            "signcerts", "private key does not match the certificate", "enrollment");
  }

  @Test
  void moduleThatDoesNotAnswerIsReportedUntilItDoes() throws GeneralSecurityException {
    Member node = peers(KeyAlgorithm.P256).getFirst();
    PrivateKeySource keys = moveKeyOf(node);
    MessageCryptoService service = open(node, keys);

    module.setConnected(false);
    assertThatExceptionOfType(SigningException.class)
        .isThrownBy(() -> service.sign(MESSAGE))
        .withMessage("signing failed: the module does not answer");
    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(() -> open(node, keys))
        .withMessageContainingAll("signcerts", "the module does not answer");

    module.setConnected(true);
    assertThat(service.verify(service.self(), service.sign(MESSAGE), MESSAGE)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"P256", "P384"})
  void functionNeedsOnlyToReturnDer(KeyAlgorithm algorithm) throws GeneralSecurityException {
    Member node = peers(algorithm).getFirst();
    PrivateKey key = takeKeyOf(node);
    MessageCryptoService service =
        withSigner(node, message -> sign("SHA256withECDSA", key, message));

    for (int i = 0; i < 20; i++) {
      assertThat(service.verify(service.self(), service.sign(MESSAGE), MESSAGE)).isTrue();
    }
  }

  @Test
  void otherEncodingIsAConfigurationError() throws GeneralSecurityException {
    Member node = peers(KeyAlgorithm.P256).getFirst();
    PrivateKey key = takeKeyOf(node);

    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(
            () -> withSigner(node, message -> sign("SHA256withECDSAinP1363Format", key, message)))
        .withMessageContaining("DER")
        .withNoCause();
  }

  @ParameterizedTest
  @EnumSource(names = {"P256", "P384"})
  void functionThatHashesWronglyIsToldTheHash(KeyAlgorithm algorithm)
      throws GeneralSecurityException {
    Member node = peers(algorithm).getFirst();
    PrivateKey key = takeKeyOf(node);
    SigningFunction sha384 = message -> sign("SHA384withECDSA", key, message);
    SigningFunction twice =
        message ->
            sign("SHA256withECDSA", key, MessageDigest.getInstance("SHA-256").digest(message));

    for (SigningFunction function : List.of(sha384, twice)) {
      assertThatExceptionOfType(CryptoConfigurationException.class)
          .isThrownBy(() -> withSigner(node, function))
          .withMessageContainingAll("same enrollment", "exactly once, with SHA-256");
    }
  }

  @Test
  void ed25519FunctionIsToldNotToHash() {
    Member node = peers(KeyAlgorithm.ED25519).getFirst();

    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(() -> withSigner(node, message -> new byte[64]))
        .withMessageContaining("sign the unhashed message with Ed25519");
  }

  @Test
  void rotatedKeyCannotSign() throws GeneralSecurityException {
    List<Member> peers = peers(KeyAlgorithm.P256);
    AtomicReference<PrivateKey> key = new AtomicReference<>(takeKeyOf(peers.getFirst()));
    MessageCryptoService service =
        withSigner(peers.getFirst(), message -> sign("SHA256withECDSA", key.get(), message));

    key.set(takeKeyOf(peers.getLast()));

    assertThatExceptionOfType(SigningException.class)
        .isThrownBy(() -> service.sign(MESSAGE))
        .withMessageContaining("does not match this node's certificate");
  }

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of(new IOException("timed out"), true),
        Arguments.of(new SignatureException("unavailable"), true),
        Arguments.of(new ProviderException("CKR_DEVICE_ERROR"), true),
        Arguments.of(new InvalidKeyException("no such key"), false),
        Arguments.of(new NoSuchAlgorithmException("wrong provider"), false),
        Arguments.of(new ProviderException(new LoginException("wrong PIN")), false),
        Arguments.of(new ProviderException("CKR_PIN_INCORRECT"), false));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void onlyAnOutageIsMarkedAsTemporary(Exception failure, boolean isTemporary) {
    Member node = peers(KeyAlgorithm.P256).getFirst();
    SigningFunction failing =
        message -> {
          throw failure;
        };

    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(() -> withSigner(node, failing))
        .matches(thrown -> (thrown.getCause() instanceof SigningException) == isTemporary);
  }

  private static MessageCryptoService withSigner(Member node, SigningFunction signer) {
    CryptoSettings settings = CryptoSettings.of(node.mspFolder(), "Org1MSP");
    return BcCrypto.withSigner(settings, signer, Providers.AUTO, TestNetworks.NOW).service();
  }

  private static byte[] sign(String algorithm, PrivateKey key, byte[] message)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(message);
    return signature.sign();
  }

  private List<Member> peers(KeyAlgorithm algorithm) {
    return TestNetworks.network(temporary, algorithm).peerOrganizations().getFirst().nodes();
  }

  private static MessageCryptoService open(Member node, PrivateKeySource keys) {
    CryptoSettings settings = CryptoSettings.of(node.mspFolder(), "Org1MSP");
    return BcCrypto.open(settings, keys, Providers.AUTO, TestNetworks.NOW).service();
  }

  private PrivateKeySource moveKeyOf(Member node) throws GeneralSecurityException {
    PrivateKey key = module.keep(takeKeyOf(node));
    return _ -> new PrivateKeySource.Found(key, module);
  }

  /** Reads the key of a node, and deletes its file. */
  private static PrivateKey takeKeyOf(Member node) throws GeneralSecurityException {
    Path file = node.mspFolder().resolve("keystore/priv_sk");
    Bytes pkcs8 = PemBlock.first(Bytes.utf8(TestNetworks.read(file))).orElseThrow().content();
    TestNetworks.delete(file);
    return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8.toArray()));
  }
}
