// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.net.BindAddress;
import dev.hearsay.net.http.AdminProof;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.peer.participation.JoinOutcome;
import dev.hearsay.pki.FailureText;
import dev.hearsay.pki.TlsName;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** A client for the admin API of a running node. */
public final class AdminClient implements AutoCloseable {
  private static final String DATA = "data: ";
  private static final String CHECK_ADDRESS = "; pass the hearsay.adminAddress of a running node ";
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

  /**
   * This timeout is longer than the query timeout, because publishing waits until the node can
   * accept the block.
   */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration STREAM_TIMEOUT = Duration.ofMinutes(2);

  private final Duration queryTimeout;
  private final Endpoint node;
  private final String scheme;
  private final HttpClient http;

  /** The proof derived from the node's token file, or null if the node has not asked for one. */
  private volatile @Nullable Proof proof;

  /** The address of the latest request, or null if the node's name has none. */
  private volatile @Nullable InetAddress tried;

  /** The end of an error message that a wrong address may have caused. */
  private volatile String addressAdvice = CHECK_ADDRESS + "to --admin";

  /** A value for {@link AdminProof#HEADER}, and the only address to which it may be sent. */
  private record Proof(Endpoint server, String header) {}

  /** Creates a client for the node whose {@code hearsay.adminAddress} is the given endpoint. */
  public AdminClient(Endpoint node) {
    this(node, QUERY_TIMEOUT);
  }

  /**
   * Creates a client with the given query timeout, which applies separately to the response headers
   * and the response body.
   */
  AdminClient(Endpoint node, Duration queryTimeout) {
    this(node, "http", HttpClient.newBuilder().sslContext(emptySslContext()), queryTimeout);
  }

  /**
   * Returns an empty TLS context for a client that makes only plaintext connections. Without an
   * explicit context, the JDK would load all of its trusted CAs.
   */
  private static SSLContext emptySslContext() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[0], new TrustManager[0], null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support TLS", e);
    }
  }

  /** Creates a client for a node that serves its admin API over TLS. */
  public AdminClient(Endpoint node, SSLContext tls) {
    this(node, "https", HttpClient.newBuilder().sslContext(tls), QUERY_TIMEOUT);
  }

  private AdminClient(
      Endpoint node, String scheme, HttpClient.Builder client, Duration queryTimeout) {
    this.queryTimeout = queryTimeout;
    this.node = node;
    this.scheme = scheme;
    this.http = client.version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT).build();
  }

  /** Sets how the command takes the node's address, such as {@code "as HOST:PORT"}. */
  public AdminClient withAddressSyntax(String syntax) {
    addressAdvice = CHECK_ADDRESS + syntax;
    return this;
  }

  /**
   * Reads part of the node's state.
   *
   * @param path the resource path, with a leading slash
   * @throws AdminException if the node does not respond or the resource does not exist
   */
  public Map<String, Object> get(String path) throws InterruptedException {
    return send(request(path).timeout(queryTimeout).GET().build());
  }

  /**
   * Sets the node's log levels.
   *
   * @throws AdminException if the node does not respond or the log specification is malformed
   */
  public void setLogSpec(String spec) throws InterruptedException {
    String json = OutputTarget.json(Map.of("spec", spec));
    var _ = send(request("/logspec").PUT(BodyPublishers.ofString(json)).build());
  }

  /**
   * Streams the node's new events as they happen. Returns when the node closes the connection, or
   * has sent nothing for two minutes.
   *
   * @param onEvent called for each event
   * @throws AdminException if the node does not respond
   */
  public void follow(Consumer<Map<String, Object>> onEvent) throws InterruptedException {
    follow(STREAM_TIMEOUT, () -> {}, onEvent);
  }

  /**
   * Streams events like {@link #follow(Consumer)}. A running node sends something every second.
   *
   * @param silence how long to wait for the next line
   * @param onOpen called once no further event can be missed
   */
  public void follow(Duration silence, Runnable onOpen, Consumer<Map<String, Object>> onEvent)
      throws InterruptedException {
    CompletableFuture<HttpResponse<InputStream>> response =
        http.sendAsync(
            prepared(HttpRequest.newBuilder(uri("/events")).GET().build()),
            BodyHandlers.ofInputStream());
    try (ResponseBody events =
        new ResponseBody(
            response.get(queryTimeout.toMillis(), TimeUnit.MILLISECONDS).body(), silence)) {
      onOpen.run();
      for (String line = next(events); line != null; line = next(events)) {
        events.restartTimeout();
        if (line.startsWith(DATA)) {
          onEvent.accept(parse(line.substring(DATA.length())));
        }
      }
    } catch (TimeoutException e) {
      response.cancel(true);
      throw timedOut(queryTimeout, e);
    } catch (ExecutionException e) {
      throw noResponse(e);
    }
  }

  /** Returns the next line, or null at the end of the stream. */
  private @Nullable String next(ResponseBody events) {
    try {
      return events.readLine();
    } catch (ProtocolException e) {
      throw tooLong(e);
    } catch (IOException closed) {
      return null; // The caller cannot tell a broken stream from a closed one, and need not.
    }
  }

  /**
   * Returns information about a channel's ledger.
   *
   * @throws AdminException if the node does not respond or has not joined the channel
   */
  public LedgerInfo ledger(ChannelId channel) throws InterruptedException {
    JsonObject json = new JsonObject(get("/channels/" + channel));
    return interpret(() ->
        new LedgerInfo(
            json.required("height", Number.class).longValue(),
            Bytes.wrap(HexFormat.of().parseHex(json.required("hash", String.class))),
            json.required("lastConfig", Number.class).longValue(),
            json.required("peersHeight", Number.class).longValue()));
  }

  /** Reads a value from a response, and reports a malformed response to the operator. */
  private <T> T interpret(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      String reason = PrintableText.of(String.valueOf(e.getMessage()));
      throw new AdminException(
          node + " sent a malformed response (" + reason + ")" + addressAdvice, e);
    }
  }

  /**
   * Publishes a block through the node. Returns when the node is ready to accept another block.
   *
   * @throws AdminException.Overtaken if the block no longer extends the chain because another
   *     client published a block first
   * @throws AdminException if the node does not respond or rejects the block
   */
  public void publish(ChannelId channel, Bytes block) throws InterruptedException {
    var _ = send(request("/channels/" + channel + "/blocks").POST(body(block)).build());
  }

  /**
   * Makes the node join a channel, now and after every restart.
   *
   * @throws AdminException if the node does not respond or cannot join the channel
   */
  public JoinOutcome join(ChannelId channel, Bytes block) throws InterruptedException {
    // Check access first, because a server that refuses a large request resets the connection.
    var _ = get("/node");
    Map<String, Object> json = send(request("/channels/" + channel).PUT(body(block)).build());
    if (!flag(json, "member")) {
      return JoinOutcome.AWAITING_ADMISSION;
    }
    return flag(json, "changed") ? JoinOutcome.JOINED : JoinOutcome.ALREADY_JOINED;
  }

  /**
   * Makes the node leave a channel, now and after every restart.
   *
   * @return false if the node had already left the channel
   * @throws AdminException if the node does not respond or has never joined the channel
   */
  public boolean leave(ChannelId channel) throws InterruptedException {
    return flag(send(request("/channels/" + channel).DELETE().build()), "changed");
  }

  private static HttpRequest.BodyPublisher body(Bytes block) {
    return BodyPublishers.ofByteArray(block.toArray());
  }

  private boolean flag(Map<String, Object> response, String name) {
    return interpret(() -> new JsonObject(response).required(name, Boolean.class));
  }

  /**
   * Authorizes a request, and notes its address for error messages. The JDK's HTTP client tries
   * only the first address of a name, and gets the same answer from the JVM's DNS cache.
   */
  private HttpRequest prepared(HttpRequest request) {
    HttpRequest authorized = authorized(request);
    tried = new InetSocketAddress(authorized.uri().getHost(), node.port()).getAddress();
    return authorized;
  }

  /** Returns the node's endpoint, followed by the address that was tried if the host is a name. */
  private String triedEndpoint() {
    InetAddress address = tried;
    return address == null || TlsName.isAddress(node.host())
        ? node.text()
        : "%s (address %s)".formatted(node, address.getHostAddress());
  }

  /**
   * Adds the proof to a request, and directs the request to the IP address that the proof is for.
   * If the host name were resolved again, another server could receive the proof and reuse it.
   */
  private HttpRequest authorized(HttpRequest request) {
    Proof known = proof;
    return known == null
        ? request
        : HttpRequest.newBuilder(request, (name, value) -> true)
            .uri(uri(known.server(), request.uri().getRawPath()))
            .header(AdminProof.HEADER, known.header())
            .build();
  }

  /** Reads the token file that a refusal points to. Returns whether that yields a new proof. */
  private boolean learnProof(Map<String, Object> refusal) {
    Proof before = proof;
    if (refusal.get(AdminProof.FILE_FIELD) instanceof String file) {
      InetSocketAddress server = new InetSocketAddress(urlAddress().host(), node.port());
      proof =
          AdminProof.fromFile(file, server)
              .map(header ->
                  new Proof(Endpoint.of(server.getAddress().getHostAddress(), node.port()), header))
              .orElse(before);
    }
    return !Objects.equals(proof, before);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(uri(path)).timeout(RESPONSE_TIMEOUT);
  }

  private URI uri(String path) {
    return uri(urlAddress(), path);
  }

  private URI uri(Endpoint server, String path) {
    String url = scheme + "://" + server + path;
    try {
      return new URI(url).parseServerAuthority();
    } catch (URISyntaxException e) {
      throw new AdminException(
          url + " is not a valid URL; check the address and the channel name", e);
    }
  }

  /**
   * Returns the address to use in URLs. The JDK's HTTP client needs an IP address if {@link URI}
   * cannot parse the host name, such as {@code peer0_org1}. A wildcard address stands for this
   * machine.
   */
  private Endpoint urlAddress() {
    Endpoint named = Endpoint.of(TlsName.of(BindAddress.localHost(node.host())), node.port());
    try {
      var _ = new URI("//" + named).parseServerAuthority();
      return named;
    } catch (URISyntaxException unusualName) {
      return resolved();
    }
  }

  private Endpoint resolved() {
    try {
      return Endpoint.of(InetAddress.getByName(node.host()).getHostAddress(), node.port());
    } catch (UnknownHostException e) {
      throw noResponse(e);
    }
  }

  private AdminException noResponse(Exception cause) {
    String advice =
        FailureText.root(cause) instanceof UnsupportedAddressTypeException
            ? ": " + FailureText.rootCause(cause)
            : addressAdvice;
    return new AdminException.Unavailable("no node responds at " + triedEndpoint() + advice, cause);
  }

  private AdminException timedOut(Duration timeout, Exception cause) {
    return new AdminException.Unavailable(
        "%s did not respond within %s s; the node may be hung"
            .formatted(triedEndpoint(), timeout.toSeconds()),
        cause);
  }

  private AdminException tooLong(ProtocolException cause) {
    return new AdminException(
        node + " is not a node: it responded with " + cause.getMessage() + addressAdvice, cause);
  }

  private Map<String, Object> parse(String json) {
    return interpret(() -> JsonObject.parse(json).fields());
  }

  private Map<String, Object> send(HttpRequest request) throws InterruptedException {
    return send(request, true);
  }

  private Map<String, Object> send(HttpRequest request, boolean mayRetry)
      throws InterruptedException {
    Duration timeout = request.timeout().orElse(RESPONSE_TIMEOUT);
    try {
      HttpResponse<InputStream> response =
          http.send(prepared(request), BodyHandlers.ofInputStream());
      byte[] body = read(response, timeout);
      if (isPlain(response)) {
        throw new AdminException(
            "%s does not expose its state: a node that is reachable from other machines requires hearsay.adminTls"
                .formatted(node));
      }
      Map<String, Object> json =
          body.length == 0 ? Map.of() : parse(new String(body, StandardCharsets.UTF_8));
      if (response.statusCode() == HttpURLConnection.HTTP_FORBIDDEN
          && mayRetry
          && learnProof(json)) {
        return send(request, false);
      }
      return switch (response.statusCode()) {
        case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_NO_CONTENT -> json;
        case HttpURLConnection.HTTP_PRECON_FAILED ->
            throw new AdminException.Overtaken(errorOf(response, json));
        case HttpURLConnection.HTTP_UNAVAILABLE ->
            throw new AdminException.Unavailable(errorOf(response, json));
        default -> throw new AdminException(errorOf(response, json));
      };
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw noResponse(e);
    } catch (HttpTimeoutException e) {
      throw timedOut(timeout, e);
    } catch (ProtocolException e) {
      throw tooLong(e);
    } catch (IOException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while reading a response");
      }
      throw new AdminException.Unavailable(
          "%s closed the connection without a response (%s); check the node's log, and make sure that this is its hearsay.adminAddress"
              .formatted(triedEndpoint(), e),
          e);
    }
  }

  private String errorOf(HttpResponse<?> response, Map<String, Object> json) {
    return json.get("error") instanceof String error
        ? PrintableText.of(node + ": " + error)
        : "%s: the request failed with status %s; check the node's log"
            .formatted(node, response.statusCode());
  }

  private static byte[] read(HttpResponse<InputStream> response, Duration timeout)
      throws IOException {
    try (ResponseBody body = new ResponseBody(response.body(), timeout)) {
      return body.readAll();
    }
  }

  /**
   * Returns whether a response indicates an unknown resource. Such a response is plain text instead
   * of JSON.
   */
  private static boolean isPlain(HttpResponse<?> response) {
    return response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND
        && response.headers().firstValue("Content-Type").orElse("").startsWith("text/plain");
  }

  @Override
  public void close() {
    http.shutdownNow(); // Otherwise, close() would wait for unread responses.
    http.close();
  }
}
