// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Header;
import dev.hearsay.wire.common.Payload;
import dev.hearsay.wire.common.SignatureHeader;
import java.util.function.UnaryOperator;

/** An encoder for signed transactions and for requests to orderers. Both have the same format. */
@InternalApi
public final class SignedEnvelopes {

  private SignedEnvelopes() {}

  /**
   * Encodes the signature header, which identifies the signer.
   *
   * @param nonce random bytes
   */
  public static ByteString signatureHeader(PeerIdentity signer, Bytes nonce) {
    return SignatureHeader.newBuilder()
        .setCreator(ZeroCopy.toByteString(signer.serialized()))
        .setNonce(ZeroCopy.toByteString(nonce))
        .build()
        .toByteString();
  }

  /**
   * Creates an envelope whose signature covers the headers and the data.
   *
   * @param signer the header created by {@link #signatureHeader}
   * @param sign a function that signs with the signer's key
   */
  public static Envelope create(
      ChannelHeader channel, ByteString signer, ByteString data, UnaryOperator<Bytes> sign) {
    Header header =
        Header.newBuilder()
            .setChannelHeader(channel.toByteString())
            .setSignatureHeader(signer)
            .build();
    ByteString payload =
        Payload.newBuilder().setHeader(header).setData(data).build().toByteString();
    return Envelope.newBuilder()
        .setPayload(payload)
        .setSignature(ZeroCopy.toByteString(sign.apply(ZeroCopy.toBytes(payload))))
        .build();
  }
}
