// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.NamedParameterSpec;
import java.util.stream.Stream;

/** Helpers for the JDK's Ed25519 signatures and SHA-256 hashes. */
final class Ed25519Signatures {

  private static final String ALGORITHM = "Ed25519";

  private Ed25519Signatures() {}

  /** Returns the JDK's own provider, even if this process prefers another provider. */
  static Provider provider() {
    return Security.getProvider("SunEC");
  }

  static boolean isEd25519(PublicKey key) {
    return key instanceof EdECPublicKey edwardsKey
        && edwardsKey.getParams().getName().equals(NamedParameterSpec.ED25519.getName());
  }

  static Bytes sign(PrivateKey key, Bytes message) throws GeneralSecurityException {
    Signature signature = Signature.getInstance(ALGORITHM, provider());
    signature.initSign(key);
    signature.update(message.asByteBuffer());
    return Bytes.wrap(signature.sign());
  }

  static boolean verify(PublicKey key, Bytes signature, Bytes message) {
    try {
      Signature verifier = Signature.getInstance(ALGORITHM, provider());
      verifier.initVerify(key);
      verifier.update(message.asByteBuffer());
      return verifier.verify(signature.toArray());
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  /** Returns the hash of the concatenated parts. */
  static Bytes sha256(Bytes... parts) {
    return sha256(Stream.of(parts));
  }

  /** Returns the hash of the concatenated parts. */
  static Bytes sha256(Stream<Bytes> parts) {
    MessageDigest digest = Sha256.digest();
    Bytes.Window<Integer> update =
        (array, offset, length) -> {
          digest.update(array, offset, length);
          return 0;
        };
    parts.forEachOrdered(part -> part.read(update));
    return Bytes.wrap(digest.digest());
  }
}
