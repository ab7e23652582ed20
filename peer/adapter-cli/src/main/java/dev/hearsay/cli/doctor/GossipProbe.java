// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.cli.node.NodePreview;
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
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.trust.AdvisedCrypto;
import dev.hearsay.domain.trust.MessageSigner;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A probe that asks a peer for its identity, using the same handshake that Fabric peers use for
 * bootstrap and anchor peers (wire §7.1). A probed peer neither keeps the connection nor treats
 * this process as a member, so probing does not affect a running node that has the same identity as
 * the probe. Each probe has a transport of its own, because a transport must be used from a single
 * thread.
 */
final class GossipProbe implements AutoCloseable {
  /**
   * This timeout is longer than the maximum combined duration of a dial, a ping and a handshake.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final MessageCryptoService crypto;
  private final MessageCodec codec;
  private final InstantSource clock;
  private final Endpoint endpoint;
  private final TransportAdapter transport;
  private final Comm comm;
  private volatile Attempt attempt = new Attempt(0);

  /** The result of probing a peer. */
  sealed interface Answer {
    /**
     * The remote side did not identify itself.
     *
     * @param connected whether a connection was established
     * @param tls the cause if the transport reported a TLS failure, or null
     */
    record Failed(boolean connected, String detail, @Nullable TlsFailure tls) implements Answer {}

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

  /** One link, and its pending events. */
  private static final class Attempt {
    private final long number;
    private final LinkId link;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private volatile @Nullable TlsFailure tls;

    Attempt(long number) {
      this.number = number;
      this.link = LinkId.outbound(number);
    }
  }

  /** Creates a probe that uses a node's identity, transport adapter and trusted CAs. */
  GossipProbe(NodePreview node, InstantSource clock, Endpoint endpoint) {
    this.crypto = new AdvisedCrypto(node.crypto(), node.adapters().advisor());
    this.codec = node.codec();
    this.clock = clock;
    this.endpoint = endpoint;
    this.transport = node.adapters().newTransport();
    this.comm = transport.comm();
    transport.trust().replaceTrusted(node.tlsRoots());
  }

  /** Starts the transport. Call this before contacting the peer. */
  void start() {
    comm.start(new Listener());
  }

  /**
   * Connects to the peer and presents this node's identity, to find out whether the peer accepts
   * it.
   */
  Answer contact() throws InterruptedException {
    return ask(true);
  }

  /**
   * Connects to the peer, waits for its first message, and then disconnects without sending
   * anything.
   *
   * @param certificate the only TLS certificate that this probe trusts from now on
   */
  Answer listen(Bytes certificate) throws InterruptedException {
    transport.trust().replaceTrusted(List.of(certificate));
    return ask(false);
  }

  private Answer ask(boolean introduce) throws InterruptedException {
    attempt = new Attempt(attempt.number + 1);
    try {
      comm.dial(attempt.link, endpoint);
      return switch (next()) {
        case Event.Up(LinkInfo info) -> handshake(info, introduce);
        case Event.Down down -> new Answer.Failed(false, down.detail(), attempt.tls);
        case Event.Received _ -> throw new IllegalStateException("received before linkUp");
      };
    } finally {
      comm.abort(attempt.link, "the handshake is over");
    }
  }

  private Answer handshake(LinkInfo info, boolean introduce) throws InterruptedException {
    if (introduce) {
      var _ = comm.write(attempt.link, ownHandshake(info));
    }
    comm.request(attempt.link, 1);
    return switch (next()) {
      case Event.Received(Envelope envelope) ->
          codec.decode(envelope) instanceof Decoded.Value<SignedMessage>(SignedMessage first)
                  && first.content() instanceof ConnEstablish claim
              ? new Answer.Handshake(claim, verify(first, info), introduce ? refusal() : "")
              : new Answer.Failed(true, "its first message is not a handshake", null);
      case Event.Down down -> new Answer.Failed(true, down.detail(), attempt.tls);
      case Event.Up _ -> throw new IllegalStateException("linkUp twice");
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
  private String refusal() throws InterruptedException {
    return next() instanceof Event.Down down && down.end() == LinkEnd.FAILED ? down.detail() : "";
  }

  /** Returns the next event of the link, or a link-down event on timeout. */
  private Event next() throws InterruptedException {
    Event event = attempt.events.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    return event == null
        ? new Event.Down(LinkEnd.CLOSED_HERE, "no response within " + TIMEOUT.toSeconds() + " s")
        : event;
  }

  @Override
  public void close() {
    comm.close();
  }

  private final class Listener implements CommListener {
    /** Queues an event, or drops it if it does not belong to the current attempt. */
    private void add(LinkId link, Event event) {
      Attempt current = attempt;
      if (link.equals(current.link)) {
        current.events.add(event);
      }
    }

    @Override
    public void tlsFailed(LinkId link, TlsFailure cause) {
      Attempt current = attempt;
      if (link.equals(current.link)) {
        current.tls = cause;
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
      // The probe ignores inbound connections.
    }

    @Override
    public void receiving(LinkId link, int bytes) {}

    @Override
    public void deliverCalled(String remoteHost) {}

    @Override
    public void acceptFailed(String detail) {}
  }
}
