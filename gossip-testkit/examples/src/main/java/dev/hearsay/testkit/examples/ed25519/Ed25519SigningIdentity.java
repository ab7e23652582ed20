// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;

/**
 * The identity of a node or orderer, with its private key.
 *
 * @param identity the identity
 * @param key the private key for the identity's certificate
 */
record Ed25519SigningIdentity(Ed25519Identity identity, PrivateKey key) {

  /**
   * Reads the certificate from an MSP's {@code signcerts} directory, along with its key.
   *
   * @param now the current time, used to check that the certificate has not expired
   * @throws UnusableMaterialException if a file cannot be used
   */
  static Ed25519SigningIdentity read(Path mspFolder, Path keystore, OrgId org, Instant now) {
    Path certificateFile = PemReader.onlyFileIn(mspFolder.resolve("signcerts"));
    Path keyFile = PemReader.onlyFileIn(keystore);
    X509Certificate certificate = PemReader.certificates(certificateFile).getFirst();
    PublicKey publicKey = certificate.getPublicKey();
    Ed25519SigningIdentity own =
        new Ed25519SigningIdentity(
            Ed25519Identity.of(org, certificate),
            PemReader.privateKey(keyFile, publicKey.getAlgorithm()));
    // The MSP rejects a certificate with any other kind of key.
    if (Ed25519Signatures.isEd25519(publicKey) && !own.hasMatchingKey()) {
      throw new UnusableMaterialException(
          "%s does not match %s: provide the matching key".formatted(keyFile, certificateFile));
    }
    Instant expiresAt = certificate.getNotAfter().toInstant();
    if (now.isAfter(expiresAt)) {
      throw new UnusableMaterialException(
          certificateFile + " expired at " + expiresAt + ": renew it");
    }
    return own;
  }

  private boolean hasMatchingKey() {
    try {
      return identity.hasSigned(Bytes.EMPTY, Ed25519Signatures.sign(key, Bytes.EMPTY));
    } catch (GeneralSecurityException otherCurve) {
      return false;
    }
  }

  Bytes sign(Bytes message) {
    try {
      return Ed25519Signatures.sign(key, message);
    } catch (GeneralSecurityException e) {
      throw new SigningException("the private key of this node cannot sign", e);
    }
  }
}
