// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.wire.common.ChannelHeader;
import java.time.Instant;
import java.util.function.UnaryOperator;

/**
 * Encodes requests to orderers for blocks, and decodes their responses (orderer delivery §1, §2).
 *
 * <p>The few fields of {@code SeekInfo} and {@code DeliverResponse} are written and read here one
 * by one, since the bytes of a block must stay as they were received. Stateless.
 */
@InternalApi
public final class DeliverCodec {

  /** The type of an envelope that contains a {@code SeekInfo}. */
  private static final int DELIVER_SEEK_INFO = 5;

  /** Fields of {@code SeekInfo}. The others keep their defaults: wait for blocks, be strict. */
  private static final int START = 1;

  private static final int STOP = 2;
  private static final int CONTENT_TYPE = 5;
  private static final long HEADER_WITH_SIG = 1;

  /** The field of a {@code SeekPosition} with a number, and that of the number within. */
  private static final int SPECIFIED = 3;

  private static final int NUMBER = 1;

  /** The greatest number, since numbers are unsigned. */
  private static final long NO_END = -1;

  /** Fields of {@code DeliverResponse}. */
  private static final int STATUS = 1;

  private static final int BLOCK = 2;

  private DeliverCodec() {}

  /**
   * Who sends requests.
   *
   * @param identity of this node
   * @param tlsHash the hash of the certificate that this node presents on connections to orderers;
   *     empty without TLS
   * @param sign signs with the key of the identity
   */
  public record Sender(PeerIdentity identity, Bytes tlsHash, UnaryOperator<Bytes> sign) {}

  /**
   * Encodes and signs a request. Orderers refuse one that is 15 minutes old.
   *
   * @param now the time of this node
   * @param nonce random bytes
   */
  public static Bytes encode(DeliverRequest request, Sender sender, Instant now, Bytes nonce) {
    ChannelHeader channel =
        ChannelHeader.newBuilder()
            .setType(DELIVER_SEEK_INFO)
            .setTimestamp(Timestamp.newBuilder().setSeconds(now.getEpochSecond()))
            .setChannelIdBytes(ZeroCopy.toByteString(request.channel().name()))
            .setTlsCertHash(ZeroCopy.toByteString(sender.tlsHash()))
            .build();
    ByteString signer = SignedEnvelopes.signatureHeader(sender.identity(), nonce);
    return ZeroCopy.toBytes(
        SignedEnvelopes.create(channel, signer, seekInfo(request), sender.sign()).toByteString());
  }

  private static ByteString seekInfo(DeliverRequest request) {
    UnknownFieldSet.Builder seekInfo =
        UnknownFieldSet.newBuilder()
            .addField(START, message(position(request.first())))
            .addField(STOP, message(position(NO_END)));
    if (request.content() == Content.HEADERS) {
      seekInfo.addField(CONTENT_TYPE, number(HEADER_WITH_SIG));
    }
    return seekInfo.build().toByteString();
  }

  private static UnknownFieldSet.Builder position(long block) {
    return UnknownFieldSet.newBuilder()
        .addField(SPECIFIED, message(UnknownFieldSet.newBuilder().addField(NUMBER, number(block))));
  }

  private static Field message(UnknownFieldSet.Builder content) {
    return Field.newBuilder().addLengthDelimited(content.build().toByteString()).build();
  }

  private static Field number(long value) {
    return Field.newBuilder().addVarint(value).build();
  }

  /** What an orderer answers. */
  public sealed interface Response {

    /** The next block, serialized; not verified. */
    record Block(Bytes block) implements Response {}

    /** The end of the delivery, with one of the numbers of {@code common.Status}. */
    record Status(int code) implements Response {}
  }

  /**
   * Decodes a response from an array that must never change afterwards.
   *
   * @return the response, or {@link DecodeFailure#MALFORMED}
   */
  public static Decoded<Response> decode(byte[] bytes) {
    Bytes response = Bytes.wrap(bytes);
    ProtobufFields fields = new ProtobufFields(response);
    // the two fields are alternatives, and the last one wins
    int last = 0;
    while (fields.next()) {
      if (fields.isVarint(STATUS) || fields.isLengthDelimited(BLOCK)) {
        last = fields.number();
      }
    }
    if (fields.isMalformed()) {
      return malformed("invalid field at byte " + fields.begin());
    }
    return switch (last) {
      case STATUS ->
          new Decoded.Value<>(new Response.Status((int) ProtobufFields.varint(response, STATUS)));
      case BLOCK -> new Decoded.Value<>(new Response.Block(ProtobufFields.value(response, BLOCK)));
      default -> malformed("it contains neither a block nor a status");
    };
  }

  private static Decoded<Response> malformed(String detail) {
    return new Decoded.Failed<>(DecodeFailure.MALFORMED, "malformed response: " + detail);
  }
}
