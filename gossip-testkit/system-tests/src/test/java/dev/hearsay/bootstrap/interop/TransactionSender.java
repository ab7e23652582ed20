// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.testkit.simulation.BlockContent;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.peer.Transaction;

/**
 * Sends transactions to an orderer. They have no action, so that no chaincode is needed; peers
 * commit them as invalid.
 */
final class TransactionSender implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int UNKNOWN_FIELD = 15;

  private final SecureRandom random = new SecureRandom();
  private final AtomicLong created = new AtomicLong();
  private final ManagedChannel orderer;
  private final SigningPeer client;

  TransactionSender(int port, Path tlsRoot, Member client) {
    orderer = GrpcChannels.to(port, tlsRoot, client).build();
    this.client =
        SigningPeer.of(
            client, "Org1MSP", SignatureProvider.select(ProviderPreference.AUTO), Instant.now());
  }

  /** Sends a transaction of this size, and repeats it until the orderer accepts one. */
  void sendEnvelope(ChannelId channel, int bytes) {
    await("the orderer accepts an envelope")
        .pollDelay(Duration.ZERO)
        .atMost(TIMEOUT)
        .until(() -> isAccepted(envelope(channel, bytes)));
  }

  /** Sends an envelope and returns whether the orderer takes it; not while it starts. */
  boolean isAccepted(Envelope envelope) {
    try {
      return send(envelope) == Status.SUCCESS;
    } catch (CompletionException unreachable) {
      return false;
    }
  }

  /** Sends an envelope and returns the status of the orderer. */
  Status send(Envelope envelope) {
    CompletableFuture<BroadcastResponse> result = new CompletableFuture<>();
    StreamObserver<Envelope> stream =
        AtomicBroadcastGrpc.newStub(orderer).broadcast(GrpcChannels.firstResponse(result));
    stream.onNext(envelope);
    Status status = result.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join().getStatus();
    stream.onCompleted();
    return status;
  }

  /** A new transaction of this size. */
  Envelope envelope(ChannelId channelId, int bytes) {
    ByteString creator = ByteString.copyFrom(client.self().identity().serialized().toArray());
    ByteString nonce = randomBytes(24);
    ChannelHeader channel =
        ChannelHeader.newBuilder()
            .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
            .setChannelId(channelId.toString())
            .setTimestamp(Timestamp.newBuilder().setSeconds(Instant.now().getEpochSecond()))
            .setTxId(transactionId(nonce.concat(creator)))
            .build();
    SignatureHeader signer =
        SignatureHeader.newBuilder().setCreator(creator).setNonce(nonce).build();
    ByteString payload =
        Payload.newBuilder()
            .setHeader(
                Header.newBuilder()
                    .setChannelHeader(channel.toByteString())
                    .setSignatureHeader(signer.toByteString()))
            .setData(emptyTransaction(bytes).toByteString())
            .build()
            .toByteString();
    Bytes signature = client.crypto().sign(Bytes.wrap(payload.toByteArray()));
    return Envelope.newBuilder()
        .setPayload(payload)
        .setSignature(ByteString.copyFrom(signature.toArray()))
        .build();
  }

  /** A transaction without actions, padded by an unknown field. */
  private Transaction emptyTransaction(int bytes) {
    UnknownFieldSet.Field padding =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(
                ByteString.copyFrom(content(created.incrementAndGet(), bytes).toArray()))
            .build();
    return Transaction.newBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(UNKNOWN_FIELD, padding).build())
        .build();
  }

  /** Returns data that compresses like a real block unless the number is a multiple of 3. */
  static Bytes content(long number, int bytes) {
    BlockContent content =
        number % 3 == 0 ? BlockContent.random(bytes) : BlockContent.transactions(bytes);
    return content.data(number).slice(0, bytes);
  }

  private static String transactionId(ByteString nonceAndCreator) {
    return HexFormat.of().formatHex(Sha256.digest().digest(nonceAndCreator.toByteArray()));
  }

  private ByteString randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  @Override
  public void close() {
    orderer.shutdownNow();
  }
}
