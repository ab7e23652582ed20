// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.List;
import java.util.Map;

/**
 * A security provider that signs with a {@link TokenKey}. It implements the signature algorithms
 * that identities use.
 */
final class TokenProvider extends Provider {

  static final Provider INSTANCE = new TokenProvider();

  private TokenProvider() {
    super("HearsayPkcs11", "1", "signs with keys in HSMs");
    for (String hash : List.of("SHA256", "SHA3-256")) {
      putService(new TokenSignatures(this, hash));
    }
  }

  private static final class TokenSignatures extends Service {

    private final String hash;

    TokenSignatures(Provider provider, String hash) {
      super(
          provider,
          "Signature",
          hash + "withECDSA",
          TokenSignature.class.getName(),
          List.of(),
          Map.of());
      this.hash = hash;
    }

    @Override
    public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
      return new TokenSignature(MessageDigest.getInstance(hash.replace("SHA256", "SHA-256")));
    }
  }
}
