// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.id.Bytes;
import java.security.PrivateKey;
import java.security.Provider;
import org.jspecify.annotations.Nullable;

/**
 * A source for a node's private key when the key is stored somewhere other than a file, such as in
 * an HSM.
 */
@FunctionalInterface
public interface PrivateKeySource {

  /**
   * Finds the private key that belongs to a certificate.
   *
   * @param ski the subject key identifier that Fabric uses to look up the key. This is the SHA-256
   *     hash of the public key; an ECDSA public key is hashed as an uncompressed point
   * @throws CryptoConfigurationException if the key does not exist or cannot be used
   */
  Found find(Bytes ski);

  /**
   * A private key, which does not have to be extractable.
   *
   * @param key the key
   * @param signer the provider that signs with the key, or null to use a registered provider that
   *     accepts the key
   */
  record Found(PrivateKey key, @Nullable Provider signer) {}
}
