// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.wire.HashFunction;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.interfaces.ECKey;
import java.util.function.Supplier;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * A signature algorithm that Fabric does not support.
 *
 * @param keys the identifier of its keys in certificates
 * @param signatures the identifier of its signatures in certificates
 * @param hash the hash function for PKI-IDs and blocks
 */
record CustomAlgorithm(
    SupportedAlgorithm supported,
    AlgorithmIdentifier keys,
    ASN1ObjectIdentifier signatures,
    HashFunction hash) {

  private static final Bytes MESSAGE = Bytes.utf8("a message");
  private static final Bytes OTHER_MESSAGE = Bytes.utf8("another message");

  /** Returns RSA with PKCS #1 v1.5 and SHA-256. It needs no test, which would generate a key. */
  static CustomAlgorithm rsa(Supplier<Provider> provider) {
    SignatureAlgorithm algorithm =
        SignatureAlgorithm.named("RSA").keys("RSA").signature("SHA256withRSA").build();
    return new CustomAlgorithm(
        new SupportedAlgorithm(
            algorithm, SignatureForm.RAW, new CryptoLibrary("RSA", provider, provider)),
        new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
        PKCSObjectIdentifiers.sha256WithRSAEncryption,
        HashFunction.SHA256);
  }

  /**
   * Tests an algorithm by generating a key, creating a signature and verifying it. The test also
   * reveals the identifiers that certificates use for the algorithm.
   *
   * @throws CryptoConfigurationException if the library fails the test
   */
  static CustomAlgorithm test(SignatureAlgorithm algorithm, Provider provider) {
    CryptoLibrary library = new CryptoLibrary(provider.getName(), () -> provider, () -> provider);
    try {
      KeyPair pair = algorithm.newKeys(provider, new SecureRandom());
      Bytes signature = library.sign(algorithm, pair.getPrivate(), MESSAGE);
      if (signature.length() > PeerIdentity.MAX_SIGNATURE_BYTES) {
        throw new CryptoConfigurationException(
            "signature algorithm '" + algorithm + "'",
            "its signatures are %s bytes; the limit is %s"
                .formatted(signature.length(), PeerIdentity.MAX_SIGNATURE_BYTES),
            "use an algorithm with smaller signatures");
      }
      if (!library.verify(algorithm, pair.getPublic(), signature, MESSAGE)
          || library.verify(algorithm, pair.getPublic(), signature, OTHER_MESSAGE)) {
        throw new IllegalArgumentException(
            provider.getName() + " cannot distinguish valid signatures from invalid ones");
      }
      return new CustomAlgorithm(
          new SupportedAlgorithm(algorithm, form(algorithm, pair, signature), library),
          SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded()).getAlgorithm(),
          algorithm.inCertificates().getAlgorithm(),
          hash(algorithm, provider));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new CryptoConfigurationException(
          "signature algorithm '" + algorithm + "'",
          String.valueOf(e.getMessage()),
          "describe it with the names that " + provider.getName() + " documents");
    }
  }

  private static HashFunction hash(SignatureAlgorithm algorithm, Provider provider) {
    if (algorithm.hash().equals("SHA-256")) {
      return HashFunction.SHA256;
    }
    HashFunction function = HashFunction.of(algorithm.hash(), provider);
    int length = function.hash().length();
    if (length != PkiId.LENGTH) {
      throw new IllegalArgumentException(
          "%s hashes are %s bytes long, but PKI-IDs require %s"
              .formatted(algorithm.hash(), length, PkiId.LENGTH));
    }
    return function;
  }

  private static SignatureForm form(SignatureAlgorithm algorithm, KeyPair pair, Bytes signature) {
    if (!(pair.getPublic() instanceof ECKey key) || EcdsaSignature.parse(signature).isEmpty()) {
      return SignatureForm.RAW;
    }
    return algorithm.hasLowS()
        ? new SignatureForm.LowS(key.getParams().getOrder())
        : SignatureForm.NUMBERS;
  }
}
