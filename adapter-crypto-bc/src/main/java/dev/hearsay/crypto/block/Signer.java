// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.block;

import com.google.protobuf.ByteString;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.SignedEnvelopes;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.Envelope;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** The signer of a block or configuration update. The private key can be stored anywhere. */
record Signer(PeerIdentity identity, UnaryOperator<Bytes> key) {

  static final int NONCE_BYTES = 24;

  static Signer of(SigningIdentity member) {
    return new Signer(member.identity().identity(), member.key()::sign);
  }

  static Signer of(MessageCryptoService node) {
    return new Signer(node.self().identity(), node::sign);
  }

  /** Returns a signature header with a new nonce. */
  ByteString newHeader(RandomGenerator random) {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    return SignedEnvelopes.signatureHeader(identity, Bytes.wrap(nonce));
  }

  ByteString sign(ByteString data) {
    return ZeroCopy.toByteString(key.apply(ZeroCopy.toBytes(data)));
  }

  /** Wraps data in a signed transaction. */
  Envelope transaction(int type, ByteString channel, ByteString data, RandomGenerator random) {
    ChannelHeader header =
        ChannelHeader.newBuilder().setType(type).setChannelIdBytes(channel).build();
    return SignedEnvelopes.create(header, newHeader(random), data, key);
  }
}
