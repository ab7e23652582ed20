// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAKeyGenParameterSpec;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.pkcs.RSASSAPSSparams;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CAs with RSA keys, whose cost depends on numbers that others choose. */
@Tag("slow")
final class RsaAuthorityTest {
  private static final Bytes MESSAGE = Bytes.utf8("message");
  private static final SignatureAlgorithm RSA =
      SignatureAlgorithm.named("rsa")
          .keys("RSA", new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4))
          .signature("SHA256withRSA")
          .build();
  private static final KeyPair KEYS =
      new KeyPairs(Security.getProvider("SunRsaSign"), new SecureRandom()).generate(RSA);

  private final CertificateSignatureVerifier verifier =
      new CertificateSignatureVerifier(Providers.AUTO);

  private static Bytes sign(String algorithm) throws GeneralSecurityException {
    Signature signer = Signature.getInstance(algorithm, Providers.AUTO.bouncyCastle());
    signer.initSign(KEYS.getPrivate());
    signer.update(MESSAGE.toArray());
    return Bytes.wrap(signer.sign());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SHA256withRSA",
        "SHA384withRSA",
        "SHA512withRSA",
        "SHA256withRSAandMGF1",
        "SHA512withRSAandMGF1"
      })
  void signatureIsVerified(String name) throws GeneralSecurityException {
    AlgorithmIdentifier algorithm = new DefaultSignatureAlgorithmIdentifierFinder().find(name);
    Bytes signature = sign(name);

    assertThat(verifier.verify(KeyPairs.publicKey(KEYS), algorithm, MESSAGE, signature)).isTrue();
    assertThat(verifier.verify(KeyPairs.publicKey(KEYS), algorithm, Bytes.EMPTY, signature))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {2_000_000_000, Integer.MAX_VALUE})
  void saltIsNotAllocatedAsTheSenderAsks(int saltBytes) throws GeneralSecurityException {
    AlgorithmIdentifier sha256 =
        new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256, DERNull.INSTANCE);
    var parameters =
        new RSASSAPSSparams(
            sha256,
            new AlgorithmIdentifier(PKCSObjectIdentifiers.id_mgf1, sha256),
            new ASN1Integer(saltBytes),
            new ASN1Integer(1));
    var algorithm = new AlgorithmIdentifier(PKCSObjectIdentifiers.id_RSASSA_PSS, parameters);

    assertThat(
            verifier.verify(
                KeyPairs.publicKey(KEYS), algorithm, MESSAGE, sign("SHA256withRSAandMGF1")))
        .isFalse();
  }

  @Test
  void keyWithAHugeExponentVerifiesNothing() throws GeneralSecurityException, IOException {
    // Adding a multiple of the group's order gives an equivalent exponent.
    RSAPrivateCrtKey secret = (RSAPrivateCrtKey) KEYS.getPrivate();
    BigInteger order =
        secret
            .getPrimeP()
            .subtract(BigInteger.ONE)
            .multiply(secret.getPrimeQ().subtract(BigInteger.ONE));
    BigInteger exponent = secret.getPublicExponent().add(order.shiftLeft(10_000));
    var key =
        new SubjectPublicKeyInfo(
            KeyPairs.publicKey(KEYS).getAlgorithm(),
            new RSAPublicKey(secret.getModulus(), exponent));

    assertThat(verifier.verify(key, RSA.inCertificates(), MESSAGE, sign("SHA256withRSA")))
        .isFalse();
    assertThat(Providers.AUTO.with(RSA).supports(key)).isFalse();
  }
}
