// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.wire.gossip.GossipGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/**
 * A gossip stream to a Fabric peer on which a test sends messages one by one. It records all
 * received messages, and responds only to those for which the test has registered a response.
 */
final class ManualStream implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final SigningPeer peer;
  private final ManagedChannel channel;
  private final StreamObserver<dev.hearsay.wire.gossip.Envelope> stream;
  private final List<SignedMessage> received = new CopyOnWriteArrayList<>();
  private final List<Function<Content, Optional<GossipMessage>>> responses =
      new CopyOnWriteArrayList<>();
  private final CompletableFuture<Status> ended = new CompletableFuture<>();

  /** Opens a stream without sending anything. */
  private ManualStream(SigningPeer who, FabricPeer peer) {
    this.peer = who;
    channel = GrpcChannels.to(peer.port(), peer.tlsRoot(), who.member()).build();
    stream = GossipGrpc.newStub(channel).gossipStream(new Receiver());
  }

  /** Opens a stream without sending a handshake. */
  static ManualStream open(SigningPeer who, FabricPeer peer) {
    return new ManualStream(who, peer);
  }

  /** Opens a stream and sends its first message. */
  static ManualStream openWith(SigningPeer who, FabricPeer peer, Envelope first) {
    ManualStream opened = new ManualStream(who, peer);
    opened.send(first);
    return opened;
  }

  /** Opens a stream and completes the handshake. */
  static ManualStream connect(SigningPeer who, FabricPeer peer) {
    ManualStream opened = openWith(who, peer, who.handshake());
    opened.await(Content.ConnEstablish.class);
    return opened;
  }

  SigningPeer peer() {
    return peer;
  }

  synchronized void send(Envelope envelope) {
    try {
      stream.onNext(
          dev.hearsay.wire.gossip.Envelope.parseFrom(
              SigningPeer.CODEC.encodeEnvelope(envelope).toArray()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("no envelope", e);
    }
  }

  /** Sends an unsigned message. */
  void send(GossipMessage message) {
    send(Envelope.unsigned(SigningPeer.CODEC.encode(message)));
  }

  /** Responds to each received content of this type, unless {@code response} returns nothing. */
  <C extends Content> void respond(Class<C> kind, Function<C, Optional<GossipMessage>> response) {
    responses.add(content ->
        kind.isInstance(content) ? response.apply(kind.cast(content)) : Optional.empty());
  }

  /** All messages received so far, oldest first. */
  List<SignedMessage> received() {
    return received;
  }

  /** All contents of one type received so far. */
  <C extends Content> List<C> received(Class<C> kind) {
    return received.stream()
        .map(SignedMessage::content)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  /** Waits for the first content of a type. */
  <C extends Content> C await(Class<C> kind) {
    return await(kind, content -> true);
  }

  /** Waits for the first content of a type that matches. */
  <C extends Content> C await(Class<C> kind, Predicate<C> wanted) {
    Awaitility.await("a " + kind.getSimpleName())
        .atMost(TIMEOUT)
        .until(() -> received(kind).stream().anyMatch(wanted) || ended.isDone());
    return received(kind).stream()
        .filter(wanted)
        .findFirst()
        .orElseThrow(() -> new AssertionError("the stream ended: " + ended.getNow(Status.OK)));
  }

  /** Waits for the first message that matches. */
  SignedMessage awaitMessage(Predicate<SignedMessage> wanted) {
    Awaitility.await("a message").atMost(TIMEOUT).until(() -> received.stream().anyMatch(wanted));
    return received.stream().filter(wanted).findFirst().orElseThrow();
  }

  /** Waits for the end of the stream and returns its status. */
  Status awaitEnd() {
    return ended.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  /** Records and responds to received messages. */
  private final class Receiver implements StreamObserver<dev.hearsay.wire.gossip.Envelope> {
    @Override
    public void onNext(dev.hearsay.wire.gossip.Envelope message) {
      SignedMessage read = read(Bytes.wrap(message.toByteArray()));
      received.add(read);
      responses.stream()
          .flatMap(response -> response.apply(read.content()).stream())
          .forEach(ManualStream.this::send);
    }

    private static SignedMessage read(Bytes message) {
      Envelope envelope = value(SigningPeer.CODEC.decodeEnvelope(message));
      return value(SigningPeer.CODEC.decode(envelope));
    }

    private static <T> T value(Decoded<T> decoded) {
      return switch (decoded) {
        case Decoded.Value<T>(T value) -> value;
        case Decoded.Failed<T> failed ->
            throw new AssertionError("received a message that cannot be decoded: " + failed);
      };
    }

    @Override
    public void onError(Throwable failure) {
      ended.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
      ended.complete(Status.OK);
    }
  }
}
