// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.bootstrap.gossip.BouncyCastleModule;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.testkit.lab.network.NodeSlot;

/** A source of Fabric-compatible crypto adapters that use P-256 keys. */
public final class BcCryptoSource implements CryptoSource {
  @Override
  public SignatureAlgorithm keys() {
    return KeyAlgorithm.P256.algorithm();
  }

  @Override
  public Module moduleFor(NodeSlot slot, Closer owner) {
    CryptoSettings settings = CryptoSettings.of(slot.member().mspFolder(), slot.org().mspId());
    return binder -> {
      binder.install(new BouncyCastleModule());
      binder.bind(CryptoSettings.class).toInstance(settings);
    };
  }
}
