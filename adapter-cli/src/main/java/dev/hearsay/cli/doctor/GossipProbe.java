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
 * A probe that asks peers for their identity, using the same handshake that Fabric peers use for
 * bootstrap and anchor peers (wire §7.1). A probed peer neither keeps the connection nor treats
 * this process as a member, so probing does not affect a running node that has the same identity as
 * the probe. Thread-safe, so several peers can be probed concurrently.
 */
final class GossipProbe implements AutoCloseable {
  /**
   * This timeout is longer than the maximum combined duration of a dial, a ping and a handshake.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final MessageCryptoService crypto;
  private final InstantSource clock;
  private final MessageCodec codec = new ProtobufCodec();
  private final GrpcComm comm;
  private final AtomicLong links = new AtomicLong();

  /** The pending events of each link, consumed by the probing thread. */
  private final Map<LinkId, BlockingQueue<Event>> events = new ConcurrentHashMap<>();

  /** The result of probing a peer. */
  sealed interface Answer {

    /** No connection could be made, because nothing is listening or TLS failed. */
    record NoConnection(String detail) implements Answer {}

    /** The connection was closed before the remote side identified itself. */
    record NoHandshake(String detail) implements Answer {}

    /**
     * The remote side identified itself.
     *
     * @param claim its handshake message
     * @param verdict this node's verdict on the handshake
     * @param refusal why the peer rejected this node, or an empty string if it did not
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
   * Creates a probe that uses a node's identity and TLS files.
   *
   * @param settings the node's settings; the probe does not listen on the node's address
   * @param tlsRoots the CAs whose TLS certificates are accepted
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

  /**
   * Connects to a peer and presents this node's identity, to find out whether the peer accepts it.
   */
  Answer contact(Endpoint endpoint) throws InterruptedException {
    return ask(endpoint, true);
  }

  /**
   * Connects to a peer, waits for its first message, and then disconnects without sending anything.
   */
  Answer listen(Endpoint endpoint) throws InterruptedException {
    return ask(endpoint, false);
  }

  private Answer ask(Endpoint endpoint, boolean introduce) throws InterruptedException {
    LinkId link = LinkId.outbound(links.incrementAndGet());
    events.put(link, new LinkedBlockingQueue<>());
    try {
      comm.dial(link, endpoint);
      return switch (next(link)) {
        case Event.Up(LinkInfo info) -> handshake(link, info, introduce);
        case Event.Down down -> new Answer.NoConnection(down.detail());
        case Event.Received ignored -> throw new IllegalStateException("received before linkUp");
      };
    } finally {
      comm.abort(link, "the handshake is over");
      events.remove(link);
    }
  }

  private Answer handshake(LinkId link, LinkInfo info, boolean introduce)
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
              : new Answer.NoHandshake("its first message is not a handshake");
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

  /**
   * Returns the peer's reason for rejecting this node, or an empty string if the peer did not
   * reject it. A peer that accepts a probe closes the stream normally. A peer that rejects a probe
   * closes the stream with an error that gives the reason.
   */
  private String refusal(LinkId link) throws InterruptedException {
    return next(link) instanceof Event.Down down && down.end() == LinkEnd.FAILED
        ? down.detail()
        : "";
  }

  /** Returns the next event of a link, or a link-down event on timeout. */
  private Event next(LinkId link) throws InterruptedException {
    Event event =
        Objects.requireNonNull(events.get(link)).poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    return event == null
        ? new Event.Down(LinkEnd.CLOSED_HERE, "no response within " + TIMEOUT.toSeconds() + " s")
        : event;
  }

  @Override
  public void close() {
    comm.close();
  }

  private final class Queue implements CommListener {
    /** Queues an event, or drops it if the probe has already finished. */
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
      // At most one message is written.
    }

    @Override
    public void pinged(long token, boolean answered, String detail) {
      // The probe sends no pings.
    }

    @Override
    public void refused(Rejection reason, String remoteHost, String detail) {
      // This process accepts no connections.
    }
  }
}
