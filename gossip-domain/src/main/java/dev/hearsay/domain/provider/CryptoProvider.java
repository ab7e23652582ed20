// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

/**
 * A plugin that creates the crypto adapter for a node. Hearsay creates a new adapter whenever the
 * node's certificate files change.
 *
 * <p>The adapter receives blocks and the definitions of a channel's organizations in Fabric's
 * formats. For example, {@link dev.hearsay.domain.config.ChannelConfig.Organization#msp} is a
 * serialized {@code MSPConfig}.
 */
public interface CryptoProvider extends AdapterProvider<CryptoAdapter> {

  /**
   * Returns the algorithm of the keys that {@code hearsay demo} generates for this provider: {@code
   * p256}, {@code p384} or {@code ed25519}. These are the same names that {@code hearsay crypto
   * generate --algorithm} accepts.
   */
  default String keyAlgorithm() {
    return "p256";
  }

  /**
   * Releases whatever {@link #create} has opened for an adapter, such as a KMS client. Called once
   * for each call of {@code create}, when Hearsay no longer uses that result. During a renewal, the
   * next adapter already exists by then. An exception is only logged.
   *
   * <p>The default implementation does nothing, even if the adapter is {@link AutoCloseable},
   * because a provider may return the same adapter every time.
   */
  default void release(CryptoAdapter adapter) {}
}
