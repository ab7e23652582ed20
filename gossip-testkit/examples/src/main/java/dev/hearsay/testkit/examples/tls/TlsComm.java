// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.testkit.examples.pem.PemReader;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A transport over TLS sockets. Each link and each ping uses its own connection, on which both
 * sides present a certificate.
 *
 * <p>Flow control works as in the {@link Comm} port: a message waits in the queue of its {@link
 * TlsLink} until the remote side requests it. A receiver that requests one message at a time
 * therefore receives one message per round trip.
 */
public final class TlsComm implements Comm, TlsTrust {

  private final TlsSettings settings;
  private final MessageCodec codec;
  private final TlsContext context;
  private final List<Bytes> configuredRoots;
  private final TlsListener listener = new TlsListener();
  private final Map<LinkId, TlsLink> links = new ConcurrentSkipListMap<>();
  private final Set<TlsSocket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicLong inboundLinks = new AtomicLong();
  private volatile @Nullable TlsServer server;

  /**
   * Creates a transport without starting it.
   *
   * @param codec the codec for envelopes
   * @throws CommException if a certificate or key cannot be used; the message identifies the file
   */
  public TlsComm(TlsSettings settings, MessageCodec codec) {
    this.settings = settings;
    this.codec = codec;
    this.context = new TlsContext(settings.files(), settings.versions());
    this.configuredRoots = settings.files().roots().stream().map(PemReader::read).toList();
  }

  @Override
  public void start(CommListener nodeListener) {
    listener.open(nodeListener);
    server = new TlsServer(settings, listener, this::serve);
  }

  /**
   * Returns the port on which this transport listens.
   *
   * @throws IllegalStateException if the transport has not been started
   */
  public int port() {
    TlsServer started = server;
    if (started == null) {
      throw new IllegalStateException("the transport has no port until it is started");
    }
    return started.port();
  }

  @Override
  public void close() {
    listener.close();
    TlsServer started = server;
    if (started != null) {
      started.close();
    }
    sockets.forEach(TlsSocket::close);
  }

  @Override
  public void replaceTrusted(List<Bytes> certificates) {
    context.trust(
        certificates.stream().flatMap(pem -> PemReader.certificates(pem).stream()).toList());
  }

  @Override
  public List<Bytes> configured() {
    return configuredRoots;
  }

  // ---- outbound connections --------------------------------------------------------------------

  @Override
  public void dial(LinkId id, Endpoint endpoint) {
    if (id.isInbound() || links.containsKey(id)) {
      throw new IllegalArgumentException(id + " is not a new outbound link");
    }
    if (listener.isOpen()) {
      TlsSocket socket = newSocket(new Socket());
      TlsLink link = newLink(id, socket);
      Thread.ofVirtual().name("tls-" + id).start(() -> connect(link, socket, endpoint));
    }
  }

  private void connect(TlsLink link, TlsSocket socket, Endpoint endpoint) {
    try {
      FrameStream stream = socket.connect(endpoint);
      stream.send(new TlsFrame.Open());
      expect(new TlsFrame.Open(), stream);
      socket.established();
      link.run(stream);
    } catch (IOException e) {
      link.connectionEnded(LinkEnd.DIAL_FAILED, socket.explain(e));
    } finally {
      remove(socket);
    }
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    if (listener.isOpen()) {
      TlsSocket socket = newSocket(new Socket());
      Thread.ofVirtual().name("tls-ping-" + token).start(() -> ping(token, socket, endpoint));
    }
  }

  private void ping(long token, TlsSocket socket, Endpoint endpoint) {
    try {
      FrameStream stream = socket.connect(endpoint);
      stream.send(new TlsFrame.Ping());
      expect(new TlsFrame.Ping(), stream);
      listener.pinged(token, true, "");
    } catch (IOException e) {
      listener.pinged(token, false, socket.explain(e));
    } finally {
      remove(socket);
    }
  }

  private static void expect(TlsFrame response, FrameStream stream) throws IOException {
    TlsFrame received = stream.receive(0);
    if (!received.equals(response)) {
      throw new InvalidFrameException("unexpected response " + received);
    }
  }

  // ---- inbound connections ---------------------------------------------------------------------

  private void serve(Socket accepted) {
    String host = accepted.getInetAddress().getHostAddress();
    TlsSocket socket = newSocket(accepted);
    Rejection reason = Rejection.TLS_HANDSHAKE_FAILED;
    try {
      FrameStream stream = socket.accept();
      reason = Rejection.HANDSHAKE_EXPECTED;
      TlsFrame first = stream.receive(0);
      if (!(first instanceof TlsFrame.Open || first instanceof TlsFrame.Ping)) {
        throw new InvalidFrameException("unexpected first frame " + first);
      }
      stream.send(first);
      if (first instanceof TlsFrame.Open) {
        socket.established();
        newLink(LinkId.inbound(inboundLinks.incrementAndGet()), socket).run(stream);
      }
    } catch (IOException e) {
      listener.refused(reason, host, socket.explain(e));
    } finally {
      remove(socket);
    }
  }

  // ---- open connections ------------------------------------------------------------------------

  private TlsSocket newSocket(Socket socket) {
    TlsSocket created = new TlsSocket(socket, context, codec, settings.timeouts().establishment());
    sockets.add(created);
    if (!listener.isOpen()) {
      created.close(); // The transport was closed concurrently.
    }
    return created;
  }

  private void remove(TlsSocket socket) {
    socket.close();
    sockets.remove(socket);
  }

  private TlsLink newLink(LinkId id, TlsSocket socket) {
    TlsLink link = new TlsLink(id, socket, settings, listener, () -> links.remove(id));
    links.put(id, link);
    return link;
  }

  // ---- links -----------------------------------------------------------------------------------

  @Override
  public void request(LinkId id, int messages) {
    if (messages < 1) {
      throw new IllegalArgumentException("requested " + messages + " messages: request at least 1");
    }
    TlsLink link = links.get(id);
    if (link != null) {
      link.request(messages);
    }
  }

  @Override
  public boolean write(LinkId id, Envelope envelope) {
    TlsLink link = links.get(id);
    return link != null && link.write(envelope);
  }

  /**
   * Returns the largest message size that a remote node accepts if it has the same limits as this
   * node.
   */
  @Override
  public int maxMessageBytes() {
    return settings.limits().messageBytes();
  }

  @Override
  public void finish(LinkId id) {
    TlsLink link = links.get(id);
    if (link != null) {
      link.finish();
    }
  }

  @Override
  public void abort(LinkId id, String reason) {
    TlsLink link = links.get(id);
    if (link != null) {
      link.abort(reason);
    }
  }
}
