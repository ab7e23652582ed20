// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.block;

import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import java.util.function.UnaryOperator;

/** The signer of a block or configuration update. The private key can be stored anywhere. */
record Signer(PeerIdentity identity, UnaryOperator<Bytes> key) {

  static Signer of(SigningIdentity member) {
    return new Signer(member.identity().identity(), member.key()::sign);
  }

  static Signer of(MessageCryptoService node) {
    return new Signer(node.self().identity(), node::sign);
  }
}
