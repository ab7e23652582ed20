// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.handshake.HandshakeVerifier;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Asks peers who they are, by the handshake that Fabric's peers use for bootstrap and anchor peers
 * (wire §7.1). The peer neither keeps the connection nor takes this process for a member, so a
 * running node with the same identity is not affected. Thread-safe: several can be asked at once.
 */
final class GossipProbe implements AutoCloseable {
  /** More than a dial, a ping and a handshake take at most. */
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  private final MessageCryptoService crypto;
  private final InstantSource clock;
  private final MessageCodec codec = new ProtobufCodec();
  private final GrpcComm comm;
  private final AtomicLong links = new AtomicLong();

  /** What has happened to each link, for the thread that asks. */
  private final Map<LinkId, BlockingQueue<Event>> events = new ConcurrentHashMap<>();

  /** What a peer answers. */
  sealed interface Answer {

    /** No connection: nobody listens, or TLS failed. */
    record NoConnection(String detail) implements Answer {}

    /** The connection ended before the other side said who it is. */
    record NoHandshake(String detail) implements Answer {}

    /**
     * The other side has said who it is.
     *
     * @param claim its handshake
     * @param verdict what this node thinks of it
     * @param refusal why the peer refuses this node; empty if it does not
     */
    record Handshake(ConnEstablish claim, HandshakeResult verdict, String refusal)
        implements Answer {}
  }

  private sealed interface Event {
    record Up(LinkInfo info) implements Event {}

    record Received(Envelope envelope) implements Event {}

    record Down(LinkEnd end, String detail) implements Event {}
  }

  /**
   * Probes with the identity and the TLS files of a node.
   *
   * @param settings those of the node; nothing listens at its address
   * @param tlsRoots the authorities whose TLS certificates are accepted
   */
  GossipProbe(
      GrpcSettings settings,
      GrpcTransports transports,
      List<Bytes> tlsRoots,
      MessageCryptoService crypto,
      InstantSource clock) {
    this.crypto = crypto;
    this.clock = clock;
    this.comm =
        new GrpcComm(
            new GrpcSettings(
                new Listen.EmbeddersServer(),
                settings.security(),
                settings.timeouts(),
                settings.keepalive(),
                settings.limits()),
            transports);
    comm.replaceTrusted(tlsRoots);
    comm.start(new Queue());
  }

  /** Makes contact, and proves this node's identity, so that the peer accepts or refuses it. */
  Answer contact(Endpoint endpoint) throws InterruptedException {
    return ask(endpoint, true);
  }

  /** Waits for what the other side says first, and ends the connection without an own word. */
  Answer listen(Endpoint endpoint) throws InterruptedException {
    return ask(endpoint, false);
  }

  private Answer ask(Endpoint endpoint, boolean introduce) throws InterruptedException {
    LinkId link = LinkId.outbound(links.incrementAndGet());
    events.put(link, new LinkedBlockingQueue<>());
    try {
      comm.dial(link, endpoint);
      return switch (next(link)) {
        case Event.Up(LinkInfo info) -> shakeHands(link, info, introduce);
        case Event.Down down -> new Answer.NoConnection(down.detail());
        case Event.Received ignored -> throw new IllegalStateException("received before linkUp");
      };
    } finally {
      comm.abort(link, "the handshake is over");
      events.remove(link);
    }
  }

  private Answer shakeHands(LinkId link, LinkInfo info, boolean introduce)
      throws InterruptedException {
    if (introduce) {
      var ignored = comm.write(link, ownHandshake(info));
    }
    comm.request(link, 1);
    return switch (next(link)) {
      case Event.Received(Envelope envelope) ->
          codec.decode(envelope) instanceof Decoded.Value<SignedMessage>(SignedMessage first)
                  && first.content() instanceof ConnEstablish claim
              ? new Answer.Handshake(claim, verify(first, info), introduce ? refusal(link) : "")
              : new Answer.NoHandshake("its first message is no handshake");
      case Event.Down down -> new Answer.NoHandshake(down.detail());
      case Event.Up ignored -> throw new IllegalStateException("linkUp twice");
    };
  }

  private Envelope ownHandshake(LinkInfo info) {
    return new MessageSigner(crypto, codec)
        .sign(HandshakeMessages.own(crypto.self(), info.ownTlsHash(), true), Optional.empty())
        .envelope();
  }

  private HandshakeResult verify(SignedMessage first, LinkInfo info) {
    return new HandshakeVerifier(crypto).verify(first, info, Optional.empty(), clock.instant());
  }

  /** A peer that accepts a probe completes the stream; otherwise it ends it with the reason. */
  private String refusal(LinkId link) throws InterruptedException {
    return next(link) instanceof Event.Down down && down.end() == LinkEnd.FAILED
        ? down.detail()
        : "";
  }

  /** The next event of a link; its end if nothing happens for too long. */
  private Event next(LinkId link) throws InterruptedException {
    Event event =
        Objects.requireNonNull(events.get(link)).poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    return event == null
        ? new Event.Down(LinkEnd.CLOSED_HERE, "no answer within " + PATIENCE.toSeconds() + " s")
        : event;
  }

  @Override
  public void close() {
    comm.close();
  }

  private final class Queue implements CommListener {
    /** Drops what happens to a link after the answer. */
    private void add(LinkId link, Event event) {
      BlockingQueue<Event> waiting = events.get(link);
      if (waiting != null) {
        waiting.add(event);
      }
    }

    @Override
    public void linkUp(LinkId link, LinkInfo info) {
      add(link, new Event.Up(info));
    }

    @Override
    public void received(LinkId link, Envelope envelope) {
      add(link, new Event.Received(envelope));
    }

    @Override
    public void linkDown(LinkId link, LinkEnd cause, String detail) {
      add(link, new Event.Down(cause, detail));
    }

    @Override
    public void writable(LinkId link) {
      // one message is written at most
    }

    @Override
    public void pinged(long token, boolean answered, String detail) {
      // nothing is pinged
    }

    @Override
    public void refused(Rejection reason, String remoteHost, String detail) {
      // nobody connects to this process
    }
  }
}
