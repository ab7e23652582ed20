// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.net.GuardedListener;
import dev.hearsay.net.HealthChecks;
import dev.hearsay.socket.Frame.Signal;
import dev.hearsay.socket.StreamTransport.Connection;
import dev.hearsay.socket.TcpTransport.Caller;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A complete {@link Comm} on top of a {@link StreamTransport}. Each link and each ping has its own
 * connection, and all blocking work runs on virtual threads.
 *
 * <p>The nodes' TLS runs inside the byte stream, so it reaches from node to node no matter what
 * carries the stream. Both sides must present a certificate from a trusted CA.
 *
 * <p>A receiver grants credit for the messages that its node has requested, plus a buffer of 256
 * KiB, and disconnects a sender that exceeds the credit.
 */
public final class StreamComm implements Comm, TlsTrust {

  private final StreamTransport transport;
  private final String host;
  private final int port;
  private final @Nullable StreamTls tls;
  private final MessageCodec codec;
  private final StreamSettings settings;

  private final GuardedListener<CommListener> events = new GuardedListener<>();
  private final Map<LinkId, StreamLink> links = new ConcurrentHashMap<>();
  private final Set<Session> sessions = ConcurrentHashMap.newKeySet();

  /** For each session that has completed a TLS handshake, the check of the remote certificate. */
  private final Map<Session, BooleanSupplier> trustChecks = new ConcurrentHashMap<>();

  private final AtomicLong inboundLinks = new AtomicLong();
  private volatile @Nullable Acceptor acceptor;
  private volatile Set<Bytes> trusted;

  /** A connection after its TLS handshake. */
  private record Established(FrameStream stream, LinkInfo info) {}

  /**
   * Creates a transport without starting it.
   *
   * @param host the local address to listen on
   * @param port the port to listen on, or 0 for any free port
   * @param tls the node's TLS files, or null to use neither encryption nor certificates
   * @throws dev.hearsay.domain.port.CommException if a TLS file cannot be used; the message
   *     identifies the file
   */
  public StreamComm(
      StreamTransport transport,
      String host,
      int port,
      @Nullable TlsCredentials tls,
      MessageCodec codec,
      StreamSettings settings) {
    this.transport = transport;
    this.host = host;
    this.port = port;
    this.tls = tls == null ? null : new StreamTls(tls, settings.tlsVersions);
    this.trusted = Set.copyOf(this.tls == null ? List.of() : this.tls.configured());
    this.codec = codec;
    this.settings = settings;
  }

  @Override
  public void start(CommListener listener) {
    events.open(listener);
    acceptor =
        Acceptor.start(
            transport, host, port, settings, this::onRejected, this::onAcceptFailed, this::serve);
  }

  private void onAcceptFailed(String detail) {
    events.report(node -> node.acceptFailed(detail));
  }

  private void onRejected(Rejection reason, String remoteHost, String detail) {
    events.report(node -> node.refused(reason, remoteHost, detail));
  }

  /**
   * Returns the port on which this transport listens.
   *
   * @throws IllegalStateException if the transport has not been started
   */
  public int port() {
    Acceptor started = acceptor;
    if (started == null) {
      throw new IllegalStateException("the transport has no port until it is started");
    }
    return started.port();
  }

  @Override
  public void close() {
    events.close();
    Acceptor started = acceptor;
    if (started != null) {
      started.close();
    }
    sessions.forEach(session -> session.end("the transport is closed"));
  }

  /** {@inheritDoc} Links whose TLS certificates depend on a removed CA are closed. */
  @Override
  public void replaceTrusted(List<Bytes> certificates) {
    if (tls != null) {
      Set<Bytes> before = trusted;
      tls.replaceTrusted(certificates);
      trusted = Set.copyOf(certificates);
      if (!trusted.containsAll(before)) {
        trustChecks.forEach(StreamComm::requireTrust);
      }
    }
  }

  private static void requireTrust(Session session, BooleanSupplier isTrusted) {
    if (!isTrusted.getAsBoolean()) {
      session.end("the TLS certificate is no longer trusted");
    }
  }

  @Override
  public List<Bytes> configured() {
    return tls == null ? List.of() : tls.configured();
  }

  // ---- outbound connections

  @InternalApi
  @Override
  public Optional<Resolver> resolver() {
    return Optional.of(this::addressesOf);
  }

  private List<String> addressesOf(Endpoint name) {
    return TcpTransport.LOOKUPS.addressesOf(name.host());
  }

  @Override
  public void dial(LinkId id, Endpoint endpoint) {
    if (id.isInbound() || links.containsKey(id)) {
      throw new IllegalArgumentException(id + " is not a new outbound link");
    }
    Session session = newSession();
    StreamLink link = newLink(id, session);
    session.fork(() -> {
      try {
        Established connection = connect(session, endpoint, Signal.OPEN);
        link.run(connection.stream(), connection.info());
      } catch (IOException | RuntimeException e) {
        link.onDisconnect(session.end(e));
      }
    });
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    Session session = newSession();
    session.fork(() -> {
      try {
        connect(session, endpoint, Signal.PING);
        session.end("answered");
        events.report(node -> node.pinged(token, true, ""));
      } catch (IOException | RuntimeException e) {
        String detail = session.end(e);
        events.report(node -> node.pinged(token, false, detail));
      }
    });
  }

  private Established connect(Session session, Endpoint endpoint, Signal purpose)
      throws IOException {
    session.beginDial();
    Caller caller =
        new Caller(
            host, acceptor == null ? port : port(), settings.openTimeout, new AtomicReference<>());
    Endpoint address = Endpoint.parse(endpoint.text()).pinnedTo(endpoint.pinnedAddress());
    Connection connection =
        ScopedValue.where(TcpTransport.CALLER, caller).call(() -> transport.dial(address));
    try {
      return handshake(session, connection, endpoint, purpose);
    } catch (IOException e) {
      caller.handshakeFailed();
      throw e;
    }
  }

  private Established handshake(
      Session session, Connection connection, Endpoint endpoint, Signal purpose)
      throws IOException {
    Socket socket = session.attach(connection);
    Socket secured = tls == null ? socket : session.secure(() -> tls.connect(socket, endpoint));
    Established established = establish(session, secured, connection);
    established.stream().write(purpose);
    established.stream().flush();
    try {
      if (established.stream().readResponse() != purpose) {
        throw new ProtocolViolation("the other side did not respond to " + purpose);
      }
    } catch (EOFException e) {
      throw tls == null
          ? e
          : new ProtocolViolation(
              "the other side disconnected after the TLS handshake; it may use a different"
                  + " transport, such as gRPC");
    }
    return established;
  }

  // ---- inbound connections

  private void serve(Connection connection, String remoteHost) {
    Session session = newSession();
    Rejection reason = tls == null ? Rejection.HANDSHAKE_EXPECTED : Rejection.TLS_HANDSHAKE_FAILED;
    try {
      Socket socket = session.attach(connection);
      Socket secured = tls == null ? socket : session.secure(() -> tls.accept(socket));
      Established established = establish(session, secured, connection);
      reason = Rejection.HANDSHAKE_EXPECTED;
      FrameStream stream = established.stream();
      Signal purpose = stream.readOffer();
      stream.write(purpose);
      stream.flush();
      if (purpose == Signal.OPEN) {
        newLink(LinkId.inbound(inboundLinks.incrementAndGet()), session)
            .run(stream, established.info());
      }
    } catch (IOException | RuntimeException e) {
      if (!session.hasEnded()
          && (HealthChecks.isDisconnect(e) || HealthChecks.isMissingCertificate(e))) {
        return;
      }
      onRejected(reason, remoteHost, session.end(e));
    } finally {
      session.end("served");
    }
  }

  // ---- all connections

  private Session newSession() {
    Session session = new Session(settings.openTimeout);
    sessions.add(session);
    if (!events.isOpen()) {
      session.end("the transport is not running");
    }
    Thread.ofVirtual()
        .name("hearsay-stream-session")
        .start(() -> {
          session.supervise();
          sessions.remove(session);
          trustChecks.remove(session);
        });
    return session;
  }

  private Established establish(Session session, Socket socket, Connection connection)
      throws IOException {
    if (tls != null && socket instanceof SSLSocket secured) {
      trustChecks.put(session, () -> tls.stillTrusts(secured));
      if (session.hasEnded()) {
        trustChecks.remove(session);
      }
    }
    String address = connection.remoteAddress();
    return new Established(
        new FrameStream(socket),
        socket instanceof SSLSocket secured
            ? StreamTls.describe(secured, address)
            : new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, address));
  }

  private StreamLink newLink(LinkId id, Session session) {
    StreamLink link = new StreamLink(id, session, settings, codec, events, () -> links.remove(id));
    links.put(id, link);
    return link;
  }

  // ---- links

  @Override
  public void request(LinkId id, int messages) {
    if (messages < 1) {
      throw new IllegalArgumentException("requested " + messages + " messages: request at least 1");
    }
    link(id).ifPresent(link -> link.request(messages));
  }

  @Override
  public boolean write(LinkId id, Envelope envelope) {
    StreamLink link = links.get(id);
    return link != null && link.write(envelope);
  }

  /** Returns the largest message that a remote node accepts if it has the same settings. */
  @Override
  public int maxMessageBytes() {
    return settings.messageBytes;
  }

  @Override
  public void finish(LinkId id) {
    link(id).ifPresent(StreamLink::finish);
  }

  @Override
  public void abort(LinkId id, String reason) {
    link(id).ifPresent(link -> link.abort(reason));
  }

  private Optional<StreamLink> link(LinkId id) {
    return Optional.ofNullable(links.get(id));
  }
}
