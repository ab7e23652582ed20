// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.websocket;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.pki.TlsName;
import dev.hearsay.socket.StreamTransport;
import dev.hearsay.socket.TcpTransport;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * The transport named {@code websocket}. A node listens for {@code ws://} at the path {@code
 * /gossip}. It dials {@code wss://} if the endpoint's port belongs to a TLS-terminating proxy, and
 * {@code ws://} otherwise. In both cases, the nodes' own TLS runs inside the WebSocket, so a proxy
 * can neither read nor alter the messages.
 *
 * <p>Two environment variables describe the proxies:
 *
 * <ul>
 *   <li>{@code HEARSAY_WEBSOCKET_TLS_PORTS} lists the ports to dial with {@code wss://}, separated
 *       by commas. The default is 443.
 *   <li>{@code HEARSAY_WEBSOCKET_CA} is a PEM file with the CAs that issue the proxies'
 *       certificates. The default is Java's trust store.
 * </ul>
 */
public final class WebSocketTransport implements StreamTransport {

  private static final String PATH = "/gossip";
  private static final String TLS_PORTS = "HEARSAY_WEBSOCKET_TLS_PORTS";
  private static final String CA = "HEARSAY_WEBSOCKET_CA";

  /** The limit for the body of an HTTP message, such as a proxy's error page. */
  private static final int MAX_BODY_BYTES = 64 * 1024;

  private final TcpTransport tcp = new TcpTransport();
  private final Map<String, String> environment;
  private volatile @Nullable Proxies proxies;

  /** The ports on which proxies terminate TLS, and the TLS context for dialing them. */
  private record Proxies(Set<Integer> ports, SslContext tls) {}

  /** Creates a transport that is configured by the environment variables of this process. */
  public WebSocketTransport() {
    this(System.getenv());
  }

  /** Creates a transport that reads its environment variables from the given map. */
  public WebSocketTransport(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public String name() {
    return "websocket";
  }

  /** Reads the proxy settings now, so that a misconfigured node fails at startup. */
  @Override
  public TransportAdapter create(ConfiguredNode node) {
    proxies = readProxies();
    return StreamTransport.super.create(node);
  }

  @Override
  public Server listen(Endpoint address) throws IOException {
    Server server = tcp.listen(address);
    return new Server() {
      @Override
      public Connection accept() throws IOException {
        return upgrade(
            server.accept(),
            List.of(
                new HttpServerCodec(),
                new HttpObjectAggregator(MAX_BODY_BYTES),
                new WebSocketServerProtocolHandler(PATH)));
      }

      @Override
      public void close() throws IOException {
        server.close();
      }
    };
  }

  @Override
  public Connection dial(Endpoint address) throws IOException {
    Proxies known = proxies;
    if (known == null) {
      known = readProxies();
      proxies = known;
    }
    boolean secure = known.ports().contains(address.port());
    WebSocketClientProtocolConfig config =
        WebSocketClientProtocolConfig.newBuilder()
            .webSocketUri(URI.create((secure ? "wss://" : "ws://") + address + PATH))
            .customHeaders(
                new DefaultHttpHeaders().set(HttpHeaderNames.HOST, hostHeader(address, secure)))
            .generateOriginHeader(false)
            .build();
    Connection connection = tcp.dial(address);
    List<ChannelHandler> handlers = new ArrayList<>();
    if (secure) {
      SslHandler tls =
          known
              .tls()
              .newHandler(ByteBufAllocator.DEFAULT, TlsName.of(address.host()), address.port());
      // Netty 4.1 does not verify the host name by default.
      SSLParameters parameters = tls.engine().getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      TlsName.indicate(address.host(), parameters);
      tls.engine().setSSLParameters(parameters);
      handlers.add(tls);
    }
    handlers.add(new HttpClientCodec());
    handlers.add(new HttpObjectAggregator(MAX_BODY_BYTES));
    handlers.add(new WebSocketClientProtocolHandler(config));
    return upgrade(connection, handlers);
  }

  /**
   * Omits the scheme's default port and the zone of an IPv6 address, as browsers and curl do,
   * because proxies usually match the header literally.
   */
  static String hostHeader(Endpoint address, boolean secure) {
    String host = address.text().substring(0, address.text().lastIndexOf(':'));
    int zone = host.indexOf('%');
    String name = host.startsWith("[") && zone >= 0 ? host.substring(0, zone) + "]" : host;
    return address.port() == (secure ? 443 : 80) ? name : name + ":" + address.port();
  }

  private static Connection upgrade(Connection tcp, List<ChannelHandler> handlers) {
    return new Connection(
        WebSocketChannel.open((SocketChannel) tcp.bytes(), handlers), tcp.remoteAddress());
  }

  private Proxies readProxies() {
    Set<Integer> ports = new TreeSet<>();
    for (String port : environment.getOrDefault(TLS_PORTS, "443").split(",", -1)) {
      Endpoint example = new Endpoint("proxy:" + port.strip());
      if (example.isDialable() && example.host().equals("proxy")) {
        ports.add(example.port());
      } else if (!port.isBlank()) {
        throw new IllegalArgumentException(
            "%s contains '%s': list ports from 1 to 65535, separated by commas"
                .formatted(TLS_PORTS, port));
      }
    }
    SslContextBuilder tls = SslContextBuilder.forClient();
    String authorities = environment.getOrDefault(CA, "");
    if (!authorities.isBlank()) {
      tls.trustManager(TlsFileReader.certificates(Path.of(authorities)));
    }
    try {
      return new Proxies(ports, tls.build());
    } catch (SSLException e) {
      throw new IllegalArgumentException("cannot set up TLS for proxies: " + e.getMessage(), e);
    }
  }
}
