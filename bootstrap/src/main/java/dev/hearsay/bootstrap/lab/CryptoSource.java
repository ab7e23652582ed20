// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.testkit.lab.network.NodeSlot;

/** Creates the crypto adapters for all nodes in a network. */
public interface CryptoSource {
  /** Returns the algorithm of the identity keys. */
  SignatureAlgorithm keys();

  /**
   * Returns a module that binds a node's {@code CryptoAdapter}. The node trusts its own
   * organization and the organizations in its channels.
   *
   * @param owner releases the adapter
   */
  Module moduleFor(NodeSlot slot, Closer owner);
}
