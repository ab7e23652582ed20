// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.wire.DeliverCodec.Response;
import java.time.Instant;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.junit.jupiter.api.Test;

/** Fabric's own classes read the requests, and write the responses. */
class DeliverCodecTest {

  private static final Bytes NONCE = Bytes.utf8("24 bytes that are random");
  private static final Bytes TLS_HASH = Bytes.utf8("hash");
  private static final PeerIdentity SELF = new PeerIdentity(Bytes.utf8("self"));
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");

  @Test
  void blocksAreRequestedFromANumberOnWithoutEnd() throws InvalidProtocolBufferException {
    assertThat(Bytes.wrap(seekInfo(5, Content.BLOCKS).toByteArray()).toHex())
        .isEqualTo("0a041a020805120d1a0b08ffffffffffffffffff01");
    assertThat(seekInfo(0, Content.BLOCKS).getStart().getSpecified().getNumber()).isZero();
  }

  @Test
  void headersAreRequestedByTheirContentType() throws InvalidProtocolBufferException {
    SeekInfo info = seekInfo(5, Content.HEADERS);

    assertThat(info.getContentType()).isEqualTo(SeekInfo.SeekContentType.HEADER_WITH_SIG);
    assertThat(info.getBehavior()).isEqualTo(SeekInfo.SeekBehavior.BLOCK_UNTIL_READY);
    assertThat(info.getErrorResponse()).isEqualTo(SeekInfo.SeekErrorResponse.STRICT);
    assertThat(info.getUnknownFields().asMap()).isEmpty();
  }

  @Test
  void newestBlockIsBothStartAndStop() throws InvalidProtocolBufferException {
    Envelope newest = request(new DeliverRequest.NewestHeader(ChannelId.of("mychannel")));
    SeekInfo info = SeekInfo.parseFrom(payload(newest).getData());

    assertThat(info.getStart().hasNewest()).isTrue();
    assertThat(info.getStop()).isEqualTo(info.getStart());
    assertThat(seekInfo(BlockNumbers.HIGHEST, Content.BLOCKS).getStart().hasSpecified()).isTrue();
  }

  @Test
  void requestNamesChannelTimeAndSender() throws InvalidProtocolBufferException {
    Payload payload = payload(request(5, Content.BLOCKS));

    ChannelHeader channel = ChannelHeader.parseFrom(payload.getHeader().getChannelHeader());
    assertThat(channel.getType()).isEqualTo(HeaderType.DELIVER_SEEK_INFO_VALUE);
    assertThat(channel.getChannelId()).isEqualTo("mychannel");
    assertThat(channel.getTimestamp().getSeconds()).isEqualTo(NOW.getEpochSecond());
    assertThat(channel.getTimestamp().getNanos()).isZero();
    assertThat(channel.getTlsCertHash().toStringUtf8()).isEqualTo("hash");
    SignatureHeader signer = SignatureHeader.parseFrom(payload.getHeader().getSignatureHeader());
    assertThat(signer.getCreator().toStringUtf8()).isEqualTo("self");
    assertThat(signer.getNonce().toStringUtf8()).isEqualTo(NONCE.toUtf8());
  }

  @Test
  void signatureCoversThePayload() throws InvalidProtocolBufferException {
    Envelope envelope = request(5, Content.BLOCKS);

    assertThat(envelope.getSignature())
        .isEqualTo(ByteString.copyFromUtf8("signed ").concat(envelope.getPayload()));
  }

  @Test
  void blockIsReturnedAsItWasSent() {
    Block block =
        Block.newBuilder()
            .setData(BlockData.newBuilder().addData(ByteString.copyFromUtf8("transaction")))
            .build();

    assertThat(decoded(DeliverResponse.newBuilder().setBlock(block).build()))
        .isEqualTo(new Response.Block(Bytes.wrap(block.toByteArray())));
  }

  @Test
  void statusIsReturnedByItsNumber() {
    assertThat(decoded(DeliverResponse.newBuilder().setStatus(Status.NOT_FOUND).build()))
        .isEqualTo(new Response.Status(404));
    assertThat(decoded(DeliverResponse.newBuilder().setStatusValue(599).build()))
        .isEqualTo(new Response.Status(599));
  }

  @Test
  void whatIsNoResponseIsMalformed() {
    assertMalformed("");
    assertMalformed("no response");
    assertMalformed("\u0012\u0005cut");
  }

  private static void assertMalformed(String response) {
    assertThat(DeliverCodec.decode(Bytes.utf8(response).toArray()))
        .isInstanceOfSatisfying(
            Decoded.Failed.class,
            failed -> {
              assertThat(failed.reason()).isEqualTo(DecodeFailure.MALFORMED);
              assertThat(failed.detail()).startsWith("malformed response: ").doesNotContain("\n");
            });
  }

  private static Response decoded(DeliverResponse response) {
    return DeliverCodec.decode(response.toByteArray()) instanceof Decoded.Value<Response>(var value)
        ? value
        : new Response.Status(-1);
  }

  private static SeekInfo seekInfo(long first, Content content)
      throws InvalidProtocolBufferException {
    return SeekInfo.parseFrom(payload(request(first, content)).getData());
  }

  private static Payload payload(Envelope envelope) throws InvalidProtocolBufferException {
    return Payload.parseFrom(envelope.getPayload());
  }

  private static Envelope request(long first, Content content)
      throws InvalidProtocolBufferException {
    return request(DeliverRequest.from(ChannelId.of("mychannel"), first, content));
  }

  private static Envelope request(DeliverRequest request) throws InvalidProtocolBufferException {
    DeliverCodec.Sender sender =
        new DeliverCodec.Sender(
            SELF, TLS_HASH, payload -> Bytes.wrap(signed(payload).toByteArray()));
    return Envelope.parseFrom(DeliverCodec.encode(request, sender, NOW, NONCE).toArray());
  }

  private static ByteString signed(Bytes payload) {
    return ByteString.copyFromUtf8("signed ").concat(ByteString.copyFrom(payload.toArray()));
  }
}
