// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_PRECON_FAILED;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.http.operations.JsonResponse;
import dev.hearsay.http.operations.OperationsTls;
import dev.hearsay.net.BindAddress;
import dev.hearsay.net.http.OperationsServer;
import dev.hearsay.peer.admin.AdminSettings;
import dev.hearsay.peer.admin.HttpSecurity;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.peer.operate.PeerAdministration;
import dev.hearsay.peer.participation.JoinOutcome;
import dev.hearsay.platform.Threads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server for a running node's admin API. Responses are JSON objects. {@link NodeRoutes}
 * and {@link MapRoutes} serve the node's state. The server adds these routes:
 *
 * <pre>
 * GET    /channels/NAME          {"height": 5, "hash": "…", "lastConfig": 0, "peersHeight": 5},
 *                                or {"error": "…"} with status 409 if the channel is suspended
 * POST   /channels/NAME/blocks   takes a serialized block; returns {}, or {"error": "…"} with
 *                                status 409, or with 412 if the block does not continue the
 *                                chain (read the ledger again)
 * PUT    /channels/NAME          takes a join block and joins the channel; returns
 *                                {"changed": true, "member": true}, or {"error": "…"} with
 *                                status 409
 * DELETE /channels/NAME          leaves the channel; returns {"changed": true}, or fails like PUT
 * </pre>
 *
 * <p>Without TLS, the first two routes have no authentication, so only the operator should be able
 * to reach the address. Clients can publish blocks, but only blocks that the channel's orderers
 * have signed. All other routes are <em>restricted</em>. Unless the API is public, they are served
 * only to clients that have a certificate or can read the {@link AdminToken}. On a loopback
 * address, any local client may also read the node's state.
 */
public final class AdminServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);
  private static final String CHANNELS = "/channels/";
  private static final String BLOCKS = "/blocks";
  private static final int MAX_CONCURRENT_BLOCKS = 4;

  /** The heap size is divided by this value to obtain the memory budget for incoming blocks. */
  private static final int HEAP_PARTS = 16;

  private static final int MAX_WAIT_SECONDS = 10;
  private static final Duration TIME_LIMIT = Duration.ofSeconds(90);

  /**
   * The timeout for receiving a block. It is shorter than {@link #MAX_WAIT_SECONDS}, so that a
   * stalled client times out before the clients waiting behind it do.
   */
  private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(5);

  private static final int MIN_BYTES_PER_MILLI = 4 << 10;
  private static final int MAX_SMALL_BYTES = 64 << 10;

  private final ScheduledExecutorService timer = Threads.timer("http-timer");
  private final Semaphore blockPermits = new Semaphore(MAX_CONCURRENT_BLOCKS);

  private final PeerAdministration peer;
  private final int maxBlockBytes;
  private final Duration arrival;

  @SuppressWarnings("NullAway.Init") // Set by listen().
  private OperationsServer server;

  @SuppressWarnings("NullAway.Init") // Set by listen().
  private AdminToken token;

  /**
   * Creates a server that does not listen yet.
   *
   * @param arrival the base timeout for receiving a block; extra time is added in proportion to the
   *     block's size
   */
  AdminServer(PeerAdministration peer, int maxBlockBytes, Duration arrival) {
    this.peer = peer;
    this.maxBlockBytes = maxBlockBytes;
    this.arrival = arrival;
  }

  /**
   * Starts listening.
   *
   * @param isPublic whether the restricted routes are served to all clients
   * @param state the restricted handlers that expose the node's state, by path
   */
  void listen(
      InetSocketAddress address,
      HttpSecurity security,
      boolean isPublic,
      Supplier<Path> dataDirectory,
      Map<String, HttpHandler> state)
      throws IOException {
    HttpsConfigurator tls = OperationsTls.configurator(security);
    boolean isLocal = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    token = new AdminToken(dataDirectory, maxBlockBytes);
    UnaryOperator<HttpHandler> restrict;
    if (tls != null) {
      restrict = UnaryOperator.identity();
    } else if (isPublic) {
      restrict = isLocal ? LocalRequests::only : LocalRequests::withoutForeignOrigin;
    } else {
      restrict =
          isLocal
              ? handler -> LocalRequests.only(token.requireForChanges(handler))
              : token::require;
    }
    Map<String, HttpHandler> handlers = new HashMap<>(state);
    handlers.replaceAll((path, handler) -> restrict.apply(handler));
    HttpHandler change = restrict.apply(LocalRequests.withoutOrigin(this::joinOrLeave));
    handlers.put(
        CHANNELS, LocalRequests.withoutForeignOrigin(exchange -> handle(exchange, change)));
    server = OperationsServer.start(address, tls, TIME_LIMIT, handlers, LOG::warn);
    try {
      if (tls == null && !isLocal && !isPublic && token.write().isEmpty()) {
        LOG.warn(
            "cannot write the admin token, so only 'hearsay publish' can use the admin API: set"
                + " peer.fileSystemPath to a writable directory");
      }
    } catch (Throwable failure) {
      Closer.closeAfter(failure, this);
      throw failure;
    }
  }

  /**
   * Starts a server.
   *
   * @param key the configuration key of the address, for error messages
   * @param access the settings for whether clients need a certificate and whether {@code state} is
   *     public
   * @param dataDirectory supplies the directory for the {@link AdminToken}; called only if a token
   *     is needed
   * @param maxBlockBytes the maximum accepted block size
   * @param state the restricted handlers that expose the node's state, by path
   * @throws SetupException if the server cannot listen on the address
   */
  public static AdminServer start(
      ListenAddress listen,
      String key,
      AdminSettings access,
      Supplier<Path> dataDirectory,
      PeerAdministration peer,
      int maxBlockBytes,
      Map<String, HttpHandler> state) {
    try {
      AdminServer admin = new AdminServer(peer, maxBlockBytes, RECEIVE_TIMEOUT);
      admin.listen(
          new InetSocketAddress(listen.host(), listen.port()),
          access.security(),
          access.isPublic(),
          dataDirectory,
          state);
      return admin;
    } catch (IOException e) {
      throw new SetupException(
          "%s: cannot listen on %s (%s); choose another address, or port 0 for any free port"
              .formatted(key, listen, BindAddress.causeOf(e)),
          e);
    }
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return server.port();
  }

  private static String pathOf(HttpExchange exchange) {
    return exchange.getRequestURI().getPath().substring(CHANNELS.length());
  }

  private void handle(HttpExchange exchange, HttpHandler change) throws IOException {
    String path = pathOf(exchange);
    String method = exchange.getRequestMethod();
    if (method.equals("GET") && !path.contains("/")) {
      sendLedger(exchange, ChannelId.of(path));
    } else if (method.equals("POST") && path.endsWith(BLOCKS)) {
      ChannelId channel = ChannelId.of(path.substring(0, path.length() - BLOCKS.length()));
      receiveBlock(exchange, block -> sendPublished(exchange, channel, block));
    } else if ((method.equals("PUT") || method.equals("DELETE")) && !path.contains("/")) {
      change.handle(exchange);
    } else {
      sendError(exchange, HTTP_NOT_FOUND, "no such resource");
    }
  }

  private void sendLedger(HttpExchange exchange, ChannelId channel) throws IOException {
    Optional<LedgerInfo> ledger;
    try {
      ledger = peer.ledger(channel);
    } catch (IllegalStateException suspended) {
      sendError(exchange, HTTP_CONFLICT, String.valueOf(suspended.getMessage()));
      return;
    }
    if (ledger.isEmpty()) {
      sendError(exchange, HTTP_NOT_FOUND, notJoined(channel));
      return;
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("height", ledger.get().height());
    json.put("hash", ledger.get().hash().toHex());
    json.put("lastConfig", ledger.get().lastConfig());
    json.put("peersHeight", ledger.get().peersHeight());
    JsonResponse.send(exchange, HTTP_OK, json);
  }

  private static String notJoined(ChannelId channel) {
    return "the node has not joined channel '"
        + channel
        + "'; check 'hearsay channels', or run 'hearsay channel join'";
  }

  private void joinOrLeave(HttpExchange exchange) throws IOException {
    ChannelId channel = ChannelId.of(pathOf(exchange));
    if (exchange.getRequestMethod().equals("PUT")) {
      receiveBlock(
          exchange, block -> sendChange(exchange, () -> toJson(peer.join(channel, block))));
    } else {
      sendChange(exchange, () -> Map.of("changed", peer.leave(channel)));
    }
  }

  private static Map<String, Object> toJson(JoinOutcome outcome) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("changed", outcome != JoinOutcome.ALREADY_JOINED);
    json.put("member", outcome != JoinOutcome.AWAITING_ADMISSION);
    return json;
  }

  private static void sendChange(HttpExchange exchange, Supplier<Map<String, Object>> change)
      throws IOException {
    try {
      JsonResponse.send(exchange, HTTP_OK, change.get());
    } catch (SetupException | CommException | IllegalStateException refused) {
      sendError(exchange, HTTP_CONFLICT, String.valueOf(refused.getMessage()));
    }
  }

  private void sendPublished(HttpExchange exchange, ChannelId channel, Bytes block)
      throws IOException {
    try {
      Optional<String> rejection =
          peer.ledger(channel).isEmpty()
              ? Optional.of(notJoined(channel))
              : peer.publish(channel, block);
      if (rejection.isPresent()) {
        sendError(exchange, HTTP_CONFLICT, rejection.get());
      } else {
        JsonResponse.send(exchange, HTTP_OK, Map.of());
      }
    } catch (SetupException | IllegalStateException unable) {
      sendError(exchange, HTTP_CONFLICT, String.valueOf(unable.getMessage()));
    } catch (ForkedBlockException forked) {
      sendError(exchange, HTTP_PRECON_FAILED, String.valueOf(forked.getMessage()));
    }
  }

  @FunctionalInterface
  private interface BlockAction {
    void accept(Bytes block) throws IOException;
  }

  /** Reads the block in a request and passes it to an action, which sends the response. */
  private void receiveBlock(HttpExchange exchange, BlockAction action) throws IOException {
    long length = lengthOf(exchange);
    InputStream body = exchange.getRequestBody();
    if (length >= 0 && length <= MAX_SMALL_BYTES) {
      // Read the body before acquiring a permit, so that a stalled client does not hold one.
      body = new ByteArrayInputStream(body.readAllBytes());
    }
    int permits = permitsFor(length);
    if (!tryAcquire(permits)) {
      sendError(exchange, HTTP_UNAVAILABLE, "too many concurrent blocks; try again shortly");
      return;
    }
    try {
      byte[] block = read(length, body);
      if (block.length > maxBlockBytes) {
        sendError(
            exchange,
            HTTP_ENTITY_TOO_LARGE,
            "the block is larger than %s bytes, the limit set by peer.maxRecvMsgSize or the heap size"
                .formatted(maxBlockBytes));
        return;
      }
      action.accept(Bytes.wrap(block));
    } finally {
      blockPermits.release(permits);
    }
  }

  /**
   * Returns the number of permits that a block needs. A block needs one permit, plus more in
   * proportion to its size. If its size is unknown, it needs all permits. At most {@value
   * #MAX_CONCURRENT_BLOCKS} blocks are therefore in memory at a time, and a very large block is
   * handled alone.
   */
  private int permitsFor(long length) {
    long bytesPerPermit = Runtime.getRuntime().maxMemory() / HEAP_PARTS / MAX_CONCURRENT_BLOCKS;
    return length < 0
        ? MAX_CONCURRENT_BLOCKS
        : (int) Math.min(MAX_CONCURRENT_BLOCKS, 1 + length / bytesPerPermit);
  }

  /** Returns the size of the request body in bytes, or -1 if unknown. */
  private static long lengthOf(HttpExchange exchange) {
    String length = exchange.getRequestHeaders().getFirst("Content-Length");
    return length == null ? -1 : Long.parseLong(length);
  }

  /**
   * Reads a block, stopping one byte past the size limit if the block is too large. If the block
   * does not arrive in time, the connection is closed, because this request holds permits that
   * other requests are waiting for.
   */
  private byte[] read(long length, InputStream body) throws IOException {
    boolean known = length >= 0 && length <= maxBlockBytes;
    long millis = arrival.toMillis() + (known ? length : maxBlockBytes) / MIN_BYTES_PER_MILLI;
    Future<?> limit =
        timer.schedule(Thread.currentThread()::interrupt, millis, TimeUnit.MILLISECONDS);
    try {
      return known ? exactly((int) length, body) : body.readNBytes(maxBlockBytes + 1);
    } finally {
      limit.cancel(false);
    }
  }

  /** Reads a block without making a second copy in memory. */
  private static byte[] exactly(int length, InputStream body) throws IOException {
    byte[] block = new byte[length];
    int read = body.readNBytes(block, 0, length);
    return read == length ? block : Arrays.copyOf(block, read);
  }

  private boolean tryAcquire(int permits) {
    try {
      return blockPermits.tryAcquire(permits, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Stops the server. Requests in progress have one second to finish. */
  @Override
  public void close() {
    server.close();
    timer.shutdownNow();
    token.close();
  }
}
