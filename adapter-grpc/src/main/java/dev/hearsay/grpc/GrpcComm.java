// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.net.DialOrder;
import dev.hearsay.net.GuardedListener;
import dev.hearsay.pki.TlsFileReader;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC transport of one node, compatible with Fabric peers.
 *
 * <p>Received messages are passed to the listener on the threads of {@link GrpcTransports}. Until
 * the node requests a message, the message is either buffered within the bounded HTTP/2 flow
 * control window or held back by the sender.
 *
 * <p>The node's TLS certificates are read once, when the transport is created, but the trusted CAs
 * can be replaced at any time. Different links may be used from different threads, but each link
 * must be used by only one thread at a time.
 */
public final class GrpcComm implements Comm, TlsTrust {

  private final GrpcSettings settings;
  private final GrpcTransports transports;
  private final @Nullable TlsContexts tls;
  private final List<Bytes> configuredRoots;
  private final TlsBinding tlsBinding;
  private final GrpcConnector connector;
  private final GossipGrpcService service;
  private final GuardedListener<CommListener> listener = new GuardedListener<>();
  private final Map<LinkId, GrpcLink> links = new ConcurrentSkipListMap<>();
  private final Map<Long, ManagedChannel> pings = new ConcurrentSkipListMap<>();
  private final AtomicLong lastNumber = new AtomicLong();

  /** Started and stopped under this object's monitor, so that a close never misses a new server. */
  private volatile @Nullable GrpcServer server;

  /** The application's server may have any local address. {@link #bind} sets the exact address. */
  private volatile DialOrder dialOrder = new DialOrder(new InetSocketAddress(0));

  /**
   * Creates a transport without starting it.
   *
   * @param transports the resources shared by all nodes in the process; closing this transport does
   *     not close them
   * @throws CommException if a TLS file cannot be used; the message identifies the file
   */
  public GrpcComm(GrpcSettings settings, GrpcTransports transports) {
    this(settings, transports, "");
  }

  /**
   * Creates a transport that connects to peers through an HTTP proxy, which also resolves their
   * host names.
   *
   * @param proxy the proxy URL in the format of the {@code HTTPS_PROXY} environment variable, such
   *     as {@code http://user@proxy.example:3128}, or an empty string for no proxy
   */
  public GrpcComm(GrpcSettings settings, GrpcTransports transports, String proxy) {
    this.settings = settings;
    this.transports = transports;
    this.tls =
        switch (settings.security()) {
          case TransportSecurity.Plaintext _ -> null;
          case TransportSecurity.MutualTls mutual -> TlsContexts.load(mutual);
        };
    this.configuredRoots =
        settings.security() instanceof TransportSecurity.MutualTls mutual
            ? mutual.roots().stream()
                .map(file -> TlsFileReader.content(file, "certificate"))
                .toList()
            : List.of();
    this.tlsBinding = new TlsBinding(tls);
    this.connector = new GrpcConnector(settings, tls, transports, HttpsProxy.at(proxy));
    this.service =
        new GossipGrpcService(
            new InboundStreams(),
            new GossipStreamTracer.Factory(settings.limits().sizes().first()));
  }

  /**
   * Returns the service to add to your application's gRPC server. If the node runs its own server,
   * the service is added automatically.
   */
  public GossipGrpcService service() {
    return service;
  }

  /**
   * Returns the port of the node's own server.
   *
   * @throws IllegalStateException if the node has no server of its own, or if neither {@link #bind}
   *     nor {@link #start} has been called
   */
  public int port() {
    GrpcServer own = server;
    if (own == null) {
      throw new IllegalStateException(
          "this node has no server of its own: bind or start the transport, or use the"
              + " application's server");
    }
    return own.port();
  }

  /** Returns the {@link #port}, and first calls {@link #bind} if the server has never run. */
  @InternalApi
  public int portOrBind() {
    return server == null ? bind() : port();
  }

  /**
   * Starts the node's own server before the node itself is started. Use this method if you need the
   * port number in order to construct the node's endpoint. Until the node is started, the server
   * rejects calls as unavailable. This method does nothing if the server is already running.
   *
   * @return the port
   * @throws CommException if the address cannot be bound
   * @throws IllegalStateException if the node has no server of its own, or if this transport is
   *     closed
   */
  public synchronized int bind() {
    if (!(settings.listen() instanceof Listen.OwnServer own)) {
      throw new IllegalStateException(
          "this node has no server of its own: get the port from the application's server");
    }
    try {
      if (listener.isClosed()) {
        throw new IllegalStateException("this transport was closed: create a new one");
      }
      GrpcServer bound = server;
      if (bound == null) {
        ClientServices clients =
            new ClientServices(
                transports::schedule, host -> listener.report(to -> to.deliverCalled(host)));
        bound =
            GrpcServer.start(own, settings, tls, transports, service, clients, this::onRejected);
        server = bound;
        dialOrder = new DialOrder(new InetSocketAddress(own.host(), bound.port()));
      }
      return bound.port();
    } finally {
      GrpcTransports.releaseThread();
    }
  }

  @Override
  public void start(CommListener newListener) {
    listener.open(newListener);
    if (settings.listen() instanceof Listen.OwnServer) {
      bind();
    }
  }

  private void onRejected(Rejection reason, String remoteHost, String detail) {
    listener.report(target -> target.refused(reason, remoteHost, detail));
  }

  // ---- links

  @InternalApi
  @Override
  public Optional<Resolver> resolver() {
    return Optional.of(this::addressesOf);
  }

  private List<String> addressesOf(Endpoint name) {
    return connector.addressesOf(name);
  }

  @Override
  public void dial(LinkId link, Endpoint endpoint) {
    if (link.isInbound() || links.containsKey(link)) {
      throw new IllegalArgumentException("link " + link + " is not a new outbound link");
    }
    if (listener.isOpen()) {
      LinkEvents events = new LinkEvents(link, listener, () -> links.remove(link));
      try {
        OutboundLink outbound =
            new OutboundLink(
                connector.newChannel(endpoint, dialOrder),
                connector,
                attributes -> {
                  requireTrustInServer(link, attributes);
                  return tlsBinding.outbound(attributes, endpoint);
                },
                events,
                settings.limits().sizes().send());
        links.put(link, outbound);
        outbound.dial();
      } catch (RuntimeException e) {
        events.down(LinkEnd.DIAL_FAILED, StatusText.of(Status.UNAVAILABLE.withCause(e)));
      }
    }
  }

  @Override
  public void request(LinkId link, int messages) {
    if (messages < 1) {
      throw new IllegalArgumentException("requested " + messages + " messages: request at least 1");
    }
    ifOpen(link, open -> open.request(messages));
  }

  @Override
  public boolean write(LinkId link, Envelope envelope) {
    GrpcLink open = links.get(link);
    return open != null && open.write(envelope);
  }

  @Override
  public int maxMessageBytes() {
    return settings.limits().sizes().send();
  }

  @Override
  public void finish(LinkId link) {
    ifOpen(link, GrpcLink::finish);
  }

  @Override
  public void abort(LinkId link, String reason) {
    ifOpen(link, open -> open.abort(reason));
  }

  private void ifOpen(LinkId link, Consumer<GrpcLink> action) {
    GrpcLink open = links.get(link);
    if (open != null) {
      action.accept(open);
    }
  }

  /** An acceptor that turns streams opened by remote nodes into links. */
  private final class InboundStreams implements GossipGrpcService.StreamAcceptor {

    private final AtomicInteger open = new AtomicInteger();

    @Override
    public boolean isRunning() {
      return listener.isOpen();
    }

    @Override
    public ServerCall.Listener<StreamMessage> accept(
        ServerCall<StreamMessage, StreamMessage> call) {
      int limit = settings.limits().counts().streams();
      if (open.incrementAndGet() > limit) {
        open.decrementAndGet();
        String host = tlsBinding.inbound(call.getAttributes()).remoteHost();
        onRejected(Rejection.TOO_MANY_LINKS, host, "more than " + limit + " streams");
        return GossipGrpcService.reject(
            call, Status.RESOURCE_EXHAUSTED.withDescription("too many streams"));
      }
      LinkId id = LinkId.inbound(lastNumber.incrementAndGet());
      InboundLink link =
          new InboundLink(
              call,
              connector,
              new LinkEvents(id, listener, () -> links.remove(id)),
              settings.limits().sizes().send(),
              open::decrementAndGet,
              new ClientConnection(
                  server, call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
      links.put(id, link);
      ServerCall.Listener<StreamMessage> callListener =
          link.accept(tlsBinding.inbound(call.getAttributes()));
      requireTrustInClient(link, call.getAttributes());
      if (!listener.isOpen()) { // A concurrent close() may have missed this link.
        link.abort("the node is stopping");
      }
      return callListener;
    }
  }

  /**
   * The connection of a client.
   *
   * @param own the node's server, or null if the client has called the application's server
   */
  private record ClientConnection(@Nullable GrpcServer own, @Nullable SocketAddress client)
      implements InboundLink.Connection {

    @Override
    public void close() {
      if (own != null && client != null) {
        own.disconnect(client);
      }
    }

    /** A peer closes its connection when it has read the end of its stream. */
    @Override
    public void afterLastData(Runnable action) {
      if (own != null && client != null) {
        own.whenDisconnected(client, action);
      } else {
        action.run();
      }
    }
  }

  // ---- pings

  @Override
  public void ping(long token, Endpoint endpoint) {
    if (listener.isOpen()) {
      long number = lastNumber.incrementAndGet();
      try {
        ClientChannels.Channel channel = connector.newChannel(endpoint, dialOrder);
        pings.put(number, channel.grpc());
        connector.connect(channel, status -> onPingEnd(token, number, status));
      } catch (RuntimeException e) {
        onPingEnd(token, number, Status.UNAVAILABLE.withCause(e));
      }
    }
  }

  private void onPingEnd(long token, long number, Status status) {
    ManagedChannel channel = pings.remove(number);
    if (channel != null) {
      channel.shutdownNow();
    }
    String detail = status.isOk() ? "" : StatusText.of(status);
    listener.report(target -> target.pinged(token, status.isOk(), detail));
  }

  // ---- trusted CAs

  /** {@inheritDoc} Links whose TLS certificates depend on a removed CA are closed. */
  @Override
  public void replaceTrusted(List<Bytes> certificates) {
    List<X509Certificate> parsed = TlsFileReader.authorities(certificates);
    if (tls != null && tls.replaceTrusted(parsed)) {
      links.values().forEach(GrpcLink::closeIfUntrusted);
    }
  }

  private void requireTrustInServer(LinkId link, Attributes connection) {
    if (tls != null) {
      X509Certificate[] chain = TlsBinding.remoteChain(connection);
      ifOpen(link, open -> open.requireTrust(() -> tls.trustInServers().stillTrustsServer(chain)));
    }
  }

  /** Applies only if the node's own server has verified the client's certificate. */
  private void requireTrustInClient(GrpcLink link, Attributes connection) {
    if (tls != null
        && settings.listen() instanceof Listen.OwnServer
        && settings.security() instanceof TransportSecurity.MutualTls mutual
        && mutual.clientAuth() instanceof TransportSecurity.ClientAuth.Required) {
      X509Certificate[] chain = TlsBinding.remoteChain(connection);
      link.requireTrust(() -> tls.trustInClients().stillTrustsClient(chain));
    }
  }

  @Override
  public List<Bytes> configured() {
    return configuredRoots;
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalStateException if called from within the listener
   */
  @Override
  public void close() {
    if (listener.close()) {
      links.values().forEach(link -> link.abort("the node is stopping"));
      pings.values().forEach(ManagedChannel::shutdownNow);
      stopServer();
    }
  }

  private synchronized void stopServer() {
    GrpcServer own = server;
    if (own != null) {
      own.stop();
    }
  }
}
