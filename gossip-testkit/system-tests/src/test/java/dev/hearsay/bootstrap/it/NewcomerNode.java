// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import static dev.hearsay.bootstrap.it.SigningPeer.CODEC;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.trust.MessageSigner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * One run of the node that a reader of {@code docs/protocol/implement-a-node.md} writes. It uses no
 * wire extensions, and answers requests only while the test waits through {@link #answerUntil}.
 */
final class NewcomerNode implements AutoCloseable {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final SigningPeer keys;
  private final Endpoint endpoint;
  private final RawStream stream;
  private final long incarnation;
  private final List<Content> unread = new ArrayList<>();
  private long sequence;

  /** Opens a stream to the Hearsay node at {@code port}, and sends the handshake. */
  NewcomerNode(SigningPeer keys, Endpoint endpoint, int port, long incarnation) {
    this.endpoint = endpoint;
    this.keys = keys;
    this.incarnation = incarnation;
    stream = RawStream.open(keys.member(), keys.member().tlsFolder().resolve("ca.crt"), port);
    send(keys.handshake());
  }

  void join() {
    send(GossipMessage.of(77, new Content.MembershipRequest(heartbeat(), List.of())));
    receive(Content.MembershipResponse.class);
  }

  void publishHeight(long height) {
    Bytes input = Bytes.concat(List.of(id().value(), Bytes.utf8("mychannel")));
    Bytes mac = Bytes.wrap(Sha256.digest().digest(input.toArray()));
    var properties = new Content.Properties(height, false, List.of());
    send(keys.sign(GossipMessage.of(new Content.StateInfo(nextTime(), id(), mac, properties))));
  }

  /** Sends a message with the channel's name. */
  void sendInChannel(long nonce, Content content) {
    send(new GossipMessage(nonce, CHANNEL, TagRules.tagFor(content), content));
  }

  void send(GossipMessage message) {
    send(Envelope.unsigned(CODEC.encode(message)));
  }

  private void send(Envelope envelope) {
    stream.send(SigningPeer.bytes(envelope));
  }

  /** Waits for the oldest unread message of a type that is not answered automatically. */
  <C extends Content> C receive(Class<C> type) {
    answerUntil(type.getSimpleName(), () -> unread.stream().anyMatch(type::isInstance));
    Content first = unread.stream().filter(type::isInstance).findFirst().orElseThrow();
    unread.remove(first);
    return type.cast(first);
  }

  void answerUntil(String description, Callable<Boolean> condition) {
    await(description)
        .pollInSameThread()
        .atMost(TIMEOUT)
        .until(() -> {
          for (Bytes next = stream.poll(); next != null; next = stream.poll()) {
            handle(decode(valueOf(CODEC.decodeEnvelope(next))));
          }
          return condition.call();
        });
  }

  private void handle(GossipMessage message) {
    switch (message.content()) {
      case Content.MembershipRequest _ -> {
        var response = new Content.MembershipResponse(List.of(heartbeat()), List.of());
        send(GossipMessage.of(message.nonce(), response));
      }
      case Content.GossipHello hello when hello.type() == PullType.IDENTITY -> {
        var digest = new Content.DataDigest(hello.nonce(), List.of(id().value()), hello.type());
        send(GossipMessage.of(digest));
      }
      case Content.DataRequest request when request.type() == PullType.IDENTITY -> {
        var identity = new Content.PeerIdentityMessage(id(), identity(), Bytes.EMPTY);
        List<Envelope> items = List.of(keys.sign(GossipMessage.of(identity)));
        send(GossipMessage.of(new Content.DataUpdate(request.nonce(), items, request.type())));
        unread.add(request);
      }
      default -> unread.add(message.content());
    }
  }

  private Envelope heartbeat() {
    var member = new Content.Member(Endpoint.NONE, Bytes.EMPTY, id());
    var alive = GossipMessage.of(new Content.AliveMessage(member, nextTime(), identity()));
    return new MessageSigner(keys.crypto(), CODEC)
        .sign(alive, Optional.of(new Secret(endpoint)))
        .envelope();
  }

  private PeerTime nextTime() {
    return new PeerTime(incarnation, ++sequence);
  }

  private PkiId id() {
    return keys.self().pkiId();
  }

  private PeerIdentity identity() {
    return keys.self().identity();
  }

  static GossipMessage decode(Envelope envelope) {
    return valueOf(CODEC.decode(envelope)).message();
  }

  private static <T> T valueOf(Decoded<T> decoded) {
    return ((Decoded.Value<T>) decoded).value();
  }

  @Override
  public void close() {
    stream.close();
  }
}
