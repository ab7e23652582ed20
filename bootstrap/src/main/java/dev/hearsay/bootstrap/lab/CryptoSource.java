// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.testkit.lab.network.NodeSlot;

/** Creates the crypto of all nodes of a network. */
public interface CryptoSource {
  /** The algorithm of identity keys. */
  SignatureAlgorithm keys();

  /**
   * Binds the crypto ports of a node. It trusts its own organization, and those of its channels.
   */
  Module moduleFor(NodeSlot slot);
}
