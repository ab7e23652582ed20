// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.domain.id.Bytes;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class SignatureAlgorithmTest {

  private static final Bytes MESSAGE = Bytes.utf8("heartbeat");

  static Stream<SignatureAlgorithm> algorithms() {
    return Stream.of(
        new Sm2().algorithm(),
        Sm2.withUserId(""),
        new MlDsa().algorithm(),
        SignatureAlgorithm.named("koblitz")
            .curve("secp256k1")
            .signature("SHA256withECDSA")
            .lowS()
            .build(),
        SignatureAlgorithm.named("p256-with-longer-hash")
            .curve("secp256r1")
            .signature("SHA512withECDSA")
            .lowS()
            .build(),
        SignatureAlgorithm.named("rsa")
            .keys("RSA", new RSAKeyGenParameterSpec(1024, RSAKeyGenParameterSpec.F4))
            .signature("SHA256withRSA")
            .hash("SHA3-256")
            .build(),
        SignatureAlgorithm.named("gost")
            .keys("ECGOST3410-2012", new ECGenParameterSpec("Tc26-Gost-3410-12-256-paramSetA"))
            .signature("ECGOST3410-2012-256")
            .identifier("1.2.643.7.1.1.3.2")
            .hash("GOST3411-2012-256")
            .build());
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  @Tag("slow")
  void keysOfAnyAlgorithmSignAndVerify(SignatureAlgorithm algorithm) throws Exception {
    SigningKey key = newKey(algorithm);
    Bytes signature = key.sign(MESSAGE);

    assertThat(key.verificationKey().algorithm()).isSameAs(algorithm);
    assertThat(key.verificationKey().verify(signature, MESSAGE)).isTrue();
    assertThat(key.verificationKey().verify(signature, Bytes.utf8("other"))).isFalse();
    assertThat(newKey(algorithm).verificationKey().verify(signature, MESSAGE)).isFalse();
  }

  private static SigningKey newKey(SignatureAlgorithm algorithm) throws GeneralSecurityException {
    SignatureProvider provider = Providers.AUTO.with(algorithm);
    KeyPair keys = algorithm.newKeys(provider.generatorFor(algorithm), new SecureRandom());
    return provider
        .signingKey(
            PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded()),
            SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded()),
            HashFamily.SHA2)
        .orElseThrow();
  }

  @Test
  void signatureWithHighSIsRejectedWhereLowSIsDemanded() throws Exception {
    SigningKey key = newKey(algorithms().skip(3).findFirst().orElseThrow());
    BigInteger order =
        new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);
    EcdsaSignature low = EcdsaSignature.parse(key.sign(MESSAGE)).orElseThrow();
    Bytes high = new EcdsaSignature(low.r(), order.subtract(low.s())).encode();

    assertThat(key.verificationKey().verify(high, MESSAGE)).isFalse();
    assertThat(key.verificationKey().verifyWithAnyS(high, MESSAGE)).isTrue();
  }

  @Test
  void differentUserIdsOfSm2DoNotUnderstandEachOther() throws Exception {
    SignatureAlgorithm usual = new Sm2().algorithm();
    KeyPair keys = usual.newKeys(Providers.AUTO.generatorFor(usual), new SecureRandom());
    SubjectPublicKeyInfo certified =
        SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
    Bytes signature =
        Providers.AUTO
            .with(usual)
            .signingKey(
                PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded()),
                certified,
                HashFamily.SHA2)
            .orElseThrow()
            .sign(MESSAGE);

    assertThat(verify(Sm2.withUserId("1234567812345678"), certified, signature)).contains(true);
    assertThat(verify(Sm2.withUserId(""), certified, signature)).contains(false);
  }

  private static Optional<Boolean> verify(
      SignatureAlgorithm algorithm, SubjectPublicKeyInfo key, Bytes signature) {
    return Providers.AUTO
        .with(algorithm)
        .verificationKey(key, HashFamily.SHA2)
        .map(found -> found.verify(signature, MESSAGE));
  }

  @Test
  void hashFunctionOfTheAlgorithmIsThatOfTheNetwork() {
    assertThat(Providers.AUTO.hash().name()).isEqualTo("SHA256");
    assertThat(Providers.AUTO.with(new MlDsa().algorithm()).hash().name()).isEqualTo("SHA256");
    SignatureProvider sm2 = Providers.AUTO.with(new Sm2().algorithm());
    assertThat(sm2.hash().name()).isEqualTo("SM3");
    // GB/T 32905, example 1
    assertThat(sm2.hash().hash(Bytes.utf8("a"), Bytes.utf8("bc")).toHex())
        .isEqualTo("66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0");
  }

  @Test
  void keysOfFabricStayUsableBesideAnotherAlgorithm() {
    KnownAnswer known = KnownAnswer.of(Scheme.P256_SHA2);

    assertThat(
            Providers.AUTO
                .with(new Sm2().algorithm())
                .verificationKey(
                    SubjectPublicKeyInfo.getInstance(known.publicKey().toArray()), HashFamily.SHA2)
                .map(VerificationKey::scheme))
        .contains(Scheme.P256_SHA2);
  }

  static Stream<SignatureAlgorithm> mistakes() {
    SignatureAlgorithm.Builder curve = SignatureAlgorithm.named("mine").curve("sm2p256v1");
    return Stream.of(
        SignatureAlgorithm.named("mine").curve("sm2p256v2").signature("SM3withSM2").build(),
        SignatureAlgorithm.named("mine").keys("SM9").signature("SM3withSM2").build(),
        curve.signature("SM3andSM2").build(),
        SignatureAlgorithm.named("mine").keys("Ed448").signature("SM3withSM2").build(),
        SignatureAlgorithm.named("mine")
            .keys("ECGOST3410-2012", new ECGenParameterSpec("Tc26-Gost-3410-12-256-paramSetA"))
            .signature("ECGOST3410-2012-256")
            .build(),
        curve.signature("SM3withSM2").hash("SM4").build(),
        curve.signature("SM3withSM2").hash("SHA-512").build());
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void mistakeInADescriptionIsReported(SignatureAlgorithm wrong) {
    assertThatThrownBy(() -> Providers.AUTO.with(wrong))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageStartingWith("signature algorithm 'mine': ")
        .hasMessageEndingWith("; describe it with the names that BC documents")
        .hasMessageNotContaining("null");
  }

  @Test
  void incompleteDescriptionIsReported() {
    SignatureAlgorithm.Builder withoutKeys = SignatureAlgorithm.named("mine").signature("Ed448");

    assertThatThrownBy(withoutKeys::build)
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("'mine': its description is incomplete; specify a name, a curve");
  }
}
