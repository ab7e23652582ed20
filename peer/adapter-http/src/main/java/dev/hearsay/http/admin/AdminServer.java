// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.http.operations.OperationsTls;
import dev.hearsay.net.BindAddress;
import dev.hearsay.net.http.OperationsServer;
import dev.hearsay.peer.admin.AdminSettings;
import dev.hearsay.peer.admin.HttpSecurity;
import dev.hearsay.peer.operate.PeerAdministration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server for a running node's admin API. Responses are JSON objects.
 *
 * <p>{@link NodeRoutes} and {@link MapRoutes} serve the node's state, and {@link ChannelRoutes}
 * serves single channels. The routes that serve the node's state, or that join or leave a channel,
 * are <em>restricted</em>: {@link AdminAccess} decides who may use them.
 */
public final class AdminServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);
  private static final Duration TIME_LIMIT = Duration.ofSeconds(90);

  private final int maxBlockBytes;
  private final BlockUploads uploads;
  private final ChannelRoutes channels;

  @SuppressWarnings("NullAway.Init") // Set by listen().
  private OperationsServer server;

  @SuppressWarnings("NullAway.Init") // Set by listen().
  private AdminAccess access;

  /** Creates a server that does not listen yet. */
  AdminServer(PeerAdministration peer, int maxBlockBytes, Duration receiveTimeout) {
    this.maxBlockBytes = maxBlockBytes;
    this.uploads = new BlockUploads(maxBlockBytes, receiveTimeout);
    this.channels = new ChannelRoutes(peer, uploads);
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
    access =
        new AdminAccess(
            address, tls != null, isPublic, new AdminToken(dataDirectory, maxBlockBytes));
    Map<String, HttpHandler> handlers = new HashMap<>(state);
    handlers.replaceAll((path, handler) -> access.restrict(handler));
    handlers.put(ChannelRoutes.CHANNELS, channels.handler(access));
    server = OperationsServer.start(address, tls, TIME_LIMIT, handlers, LOG::warn);
    try {
      if (!access.prepareToken()) {
        LOG.warn(
            "cannot write the admin token, so only 'hearsay publish' can use the admin API: set"
                + " peer.fileSystemPath to a writable directory that supports file permissions");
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
   * @param settings whether clients need a certificate and whether {@code state} is public
   * @param dataDirectory supplies the directory for the {@link AdminToken}; called only if a token
   *     is needed
   * @param maxBlockBytes the maximum accepted block size
   * @param state the restricted handlers that expose the node's state, by path
   * @throws SetupException if the server cannot listen on the address
   */
  public static AdminServer start(
      ListenAddress listen,
      String key,
      AdminSettings settings,
      Supplier<Path> dataDirectory,
      PeerAdministration peer,
      int maxBlockBytes,
      Map<String, HttpHandler> state) {
    try {
      AdminServer admin = new AdminServer(peer, maxBlockBytes, BlockUploads.RECEIVE_TIMEOUT);
      admin.listen(
          new InetSocketAddress(listen.host(), listen.port()),
          settings.security(),
          settings.isPublic(),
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

  /** Stops the server. Requests in progress have one second to finish. */
  @Override
  public void close() {
    server.close();
    uploads.close();
    access.close();
  }
}
