// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.testkit.lab.network.NodeSlot;

/** Creates the crypto adapters for all nodes in a network. */
public interface CryptoSource {
  /** Returns the algorithm of the identity keys. */
  SignatureAlgorithm keys();

  /**
   * Returns a module that binds a node's {@code CryptoAdapter}. The node trusts its own
   * organization and the organizations in its channels.
   */
  Module moduleFor(NodeSlot slot);
}
