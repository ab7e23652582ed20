// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static dev.hearsay.wire.RawFields.field;
import static dev.hearsay.wire.RawFields.varint;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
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
 * A codec that encodes block requests to orderers and decodes their responses (orderer delivery §1,
 * §2).
 *
 * <p>The few fields of {@code SeekInfo} and {@code DeliverResponse} are written and read by hand,
 * because a block's bytes must be preserved exactly as received. Stateless.
 */
@InternalApi
public final class DeliverCodec {

  /** The type of an envelope that contains a {@code SeekInfo}. */
  private static final int DELIVER_SEEK_INFO = 5;

  /**
   * The field numbers of {@code SeekInfo}. The other fields keep their defaults, which are to wait
   * for blocks and to use strict error handling.
   */
  private static final int START = 1;

  private static final int STOP = 2;
  private static final int CONTENT_TYPE = 5;
  private static final long HEADER_WITH_SIG = 1;

  /**
   * The {@code SeekPosition} field that specifies a block, and the nested field that holds the
   * block number.
   */
  private static final int SPECIFIED = 3;

  private static final int NUMBER = 1;

  /** The {@code SeekPosition} field that stands for the newest block. */
  private static final int NEWEST = 1;

  /** The field numbers of {@code DeliverResponse}. */
  private static final int STATUS = 1;

  private static final int BLOCK = 2;

  private DeliverCodec() {}

  /**
   * The sender of requests.
   *
   * @param identity the identity of this node
   * @param tlsHash the hash of the certificate that this node presents to orderers, or empty
   *     without TLS
   * @param sign a function that signs with the identity's key
   */
  public record Sender(PeerIdentity identity, Bytes tlsHash, UnaryOperator<Bytes> sign) {}

  /** Encodes and signs a request. Orderers reject requests that are more than 15 minutes old. */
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
    ByteString newest = field(NEWEST, ByteString.EMPTY);
    ByteString range =
        switch (request) {
          case DeliverRequest.NewestHeader _ -> field(START, newest).concat(field(STOP, newest));
          case DeliverRequest.Range blocks ->
              field(START, position(blocks.first())).concat(field(STOP, position(blocks.last())));
        };
    return request.content() == Content.HEADERS
        ? range.concat(varint(CONTENT_TYPE, HEADER_WITH_SIG))
        : range;
  }

  private static ByteString position(long block) {
    return field(SPECIFIED, varint(NUMBER, block));
  }

  /** A response from an orderer. */
  public sealed interface Response {

    /** The next block, serialized and not yet verified. */
    record Block(Bytes block) implements Response {}

    /** The end of the delivery, with a {@code common.Status} code. */
    record Status(int code) implements Response {}
  }

  /**
   * Decodes a response from an array, which must not be modified afterward.
   *
   * @return the response, or {@link DecodeFailure#MALFORMED}
   */
  public static Decoded<Response> decode(byte[] bytes) {
    Bytes response = Bytes.wrap(bytes);
    ProtobufFields fields = new ProtobufFields(response);
    // The two fields are alternatives, and the last one wins.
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
