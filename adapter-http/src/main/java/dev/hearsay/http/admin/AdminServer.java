// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.http.operations.HttpSecurity;
import dev.hearsay.http.operations.JsonResponse;
import dev.hearsay.http.operations.OperationsTls;
import dev.hearsay.metrics.OperationsServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The admin interface of a running node over HTTP. Responses are JSON objects. Beside the state of
 * the node, which {@link NodeRoutes} and {@link MapRoutes} serve, it has these routes:
 *
 * <pre>
 *   GET  /channels/NAME          {"height": 5, "hash": "…", "lastConfig": 0, "peersHeight": 5}
 *   POST /channels/NAME/blocks   a serialized block; {}, or {"error": "…"} with status 409,
 *                                or 412 if it does not continue the channel: read the ledger again
 * </pre>
 *
 * <p>Without TLS there is no authentication, so the address should be reachable for the operator
 * only. Clients can publish blocks, but only those that orderers of the channel have signed.
 */
public final class AdminServer implements AutoCloseable {
  private static final String CHANNELS = "/channels/";
  private static final String BLOCKS = "/blocks";
  private static final int MAX_CONCURRENT_BLOCKS = 4;

  /** The part of the heap for blocks that are received here. */
  private static final int HEAP_PARTS = 16;

  private static final int MAX_WAIT_SECONDS = 10;
  private static final Duration TIME_LIMIT = Duration.ofSeconds(90);

  /** Less than {@link #MAX_WAIT_SECONDS}, so that others outlast clients that stop sending. */
  private static final Duration ARRIVAL = Duration.ofSeconds(5);

  private static final int MIN_BYTES_PER_MILLI = 4 << 10;
  private static final int MAX_SMALL_BYTES = 64 << 10;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("admin-timer").factory());
  private final Semaphore blockPermits = new Semaphore(MAX_CONCURRENT_BLOCKS);
  private final Backend backend;
  private final int maxBlockBytes;
  private final Duration arrival;
  private final OperationsServer server;

  /** Carries out requests. Thread-safe. */
  public interface Backend {

    /** The ledger of a channel; empty if the node has not joined it. */
    Optional<LedgerInfo> ledger(ChannelId channel);

    /**
     * Publishes a block in the node's organization. Returns when the node can take another one.
     *
     * @return why the block was rejected; empty if it was accepted
     * @throws ForkedBlockException if it does not continue the channel
     */
    Optional<String> publish(ChannelId channel, Bytes block);
  }

  /**
   * Starts a server.
   *
   * @param isPublic whether all clients get {@code state}
   * @param arrival the time in which a block must arrive, beside that for its size
   * @param state the handlers by path that show the state of the node; otherwise served only to
   *     clients of this machine, or with certificates
   */
  AdminServer(
      InetSocketAddress address,
      HttpSecurity security,
      boolean isPublic,
      Backend backend,
      int maxBlockBytes,
      Duration arrival,
      Map<String, HttpHandler> state)
      throws IOException {
    this.backend = backend;
    this.maxBlockBytes = maxBlockBytes;
    this.arrival = arrival;
    HttpsConfigurator tls = OperationsTls.configurator(security);
    boolean isLocal = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    Map<String, HttpHandler> handlers = new HashMap<>();
    if (tls != null) {
      handlers.putAll(state);
    } else if (isLocal) {
      handlers.putAll(LocalRequests.only(state));
    } else if (isPublic) {
      state.forEach(
          (path, handler) -> handlers.put(path, LocalRequests.withoutForeignOrigin(handler)));
    }
    handlers.put(CHANNELS, LocalRequests.withoutForeignOrigin(this::handle));
    this.server = OperationsServer.start(address, tls, TIME_LIMIT, handlers);
  }

  /**
   * Starts a server.
   *
   * @param key the configuration key of the address, for error messages
   * @param access whether clients need a certificate, and whether all get {@code state}
   * @param maxBlockBytes the largest block that is accepted
   * @param state the handlers by path that show the state of the node; otherwise served only to
   *     clients of this machine, or with certificates
   * @throws SetupException if the server cannot listen on the address
   */
  public static AdminServer start(
      ListenAddress listen,
      String key,
      AdminSettings access,
      Backend backend,
      int maxBlockBytes,
      Map<String, HttpHandler> state) {
    try {
      return new AdminServer(
          new InetSocketAddress(listen.host(), listen.port()),
          access.security(),
          access.isPublic(),
          backend,
          maxBlockBytes,
          ARRIVAL,
          state);
    } catch (IOException e) {
      throw new SetupException(
          "%s: cannot listen on %s (%s); choose another address, or port 0 for any free one"
              .formatted(key, listen, e.getMessage()),
          e);
    }
  }

  /** The port on which the server listens. */
  public int port() {
    return server.port();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath().substring(CHANNELS.length());
    String method = exchange.getRequestMethod();
    if (method.equals("GET") && !path.contains("/")) {
      sendLedger(exchange, ChannelId.of(path));
    } else if (method.equals("POST") && path.endsWith(BLOCKS)) {
      receiveBlock(exchange, ChannelId.of(path.substring(0, path.length() - BLOCKS.length())));
    } else {
      JsonResponse.sendError(exchange, HttpURLConnection.HTTP_NOT_FOUND, "no such resource");
    }
  }

  private void sendLedger(HttpExchange exchange, ChannelId channel) throws IOException {
    Optional<LedgerInfo> ledger = backend.ledger(channel);
    if (ledger.isEmpty()) {
      JsonResponse.sendError(exchange, HttpURLConnection.HTTP_NOT_FOUND, notJoined(channel));
      return;
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("height", ledger.get().height());
    json.put("hash", ledger.get().hash().toHex());
    json.put("lastConfig", ledger.get().lastConfig());
    json.put("peersHeight", ledger.get().peersHeight());
    JsonResponse.send(exchange, HttpURLConnection.HTTP_OK, json);
  }

  private static String notJoined(ChannelId channel) {
    return "the node has not joined channel '" + channel + "'; start it with --channel";
  }

  private void receiveBlock(HttpExchange exchange, ChannelId channel) throws IOException {
    long length = lengthOf(exchange);
    InputStream body = exchange.getRequestBody();
    if (length >= 0 && length <= MAX_SMALL_BYTES) {
      // before it gets a permit, so that clients that stop sending take none
      body = new ByteArrayInputStream(body.readAllBytes());
    }
    int permits = permitsFor(length);
    if (!tryAcquire(permits)) {
      JsonResponse.sendError(
          exchange, HttpURLConnection.HTTP_UNAVAILABLE, "too many blocks at once; try again soon");
      return;
    }
    try {
      byte[] block = read(length, body);
      if (block.length > maxBlockBytes) {
        JsonResponse.sendError(
            exchange,
            HttpURLConnection.HTTP_ENTITY_TOO_LARGE,
            "the block is larger than "
                + maxBlockBytes
                + " bytes, which peer.maxRecvMsgSize or the heap permits");
        return;
      }
      Optional<String> rejection = publish(channel, Bytes.wrap(block));
      if (rejection.isPresent()) {
        JsonResponse.sendError(exchange, HttpURLConnection.HTTP_CONFLICT, rejection.get());
      } else {
        JsonResponse.send(exchange, HttpURLConnection.HTTP_OK, Map.of());
      }
    } catch (ForkedBlockException forked) {
      JsonResponse.sendError(
          exchange, HttpURLConnection.HTTP_PRECON_FAILED, String.valueOf(forked.getMessage()));
    } finally {
      blockPermits.release(permits);
    }
  }

  /**
   * A block takes a permit, and as many more as it needs memory; all if its size is not known. So
   * at most {@value #MAX_CONCURRENT_BLOCKS} are in memory, and a very large one alone.
   */
  private int permitsFor(long length) {
    long bytesPerPermit = Runtime.getRuntime().maxMemory() / HEAP_PARTS / MAX_CONCURRENT_BLOCKS;
    return length < 0
        ? MAX_CONCURRENT_BLOCKS
        : (int) Math.min(MAX_CONCURRENT_BLOCKS, 1 + length / bytesPerPermit);
  }

  /** The size of the request in bytes; -1 if it is not known. */
  private static long lengthOf(HttpExchange exchange) {
    String length = exchange.getRequestHeaders().getFirst("Content-Length");
    return length == null ? -1 : Long.parseLong(length);
  }

  /**
   * Reads a block; one byte more than permitted if it is too large. If it does not arrive in time,
   * the connection is closed, because it holds permits that others wait for.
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

  /** Reads a block without a second copy of it in memory. */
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

  /** Publishes a block; returns why it was rejected, empty if it was accepted. */
  private Optional<String> publish(ChannelId channel, Bytes block) {
    try {
      return backend.ledger(channel).isEmpty()
          ? Optional.of(notJoined(channel))
          : backend.publish(channel, block);
    } catch (SetupException unusable) {
      return Optional.of(String.valueOf(unusable.getMessage()));
    }
  }

  /** Stops the server. Running requests have one second to finish. */
  @Override
  public void close() {
    server.close();
    timer.shutdownNow();
  }
}
