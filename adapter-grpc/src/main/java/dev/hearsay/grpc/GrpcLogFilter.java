// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.platform.Threads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A filter that suppresses gRPC's log entries about errors caused by remote nodes: oversized
 * messages, failed TLS handshakes, invalid HTTP/2 and unknown host names. Without the filter, gRPC
 * would log a stack trace every time a remote node triggered one of these errors. The transport
 * reports them as closed links instead.
 *
 * <p>The host application uses the same loggers, so the filter hides only entries that are known to
 * be about a node, and leaves all others to the filter that the logger had before.
 */
final class GrpcLogFilter implements Filter {

  private static final String NETTY = "io.grpc.netty.shaded.io.grpc.netty.";
  private static final String CORE = "io.grpc.internal.";
  private static final List<String> LOGGERS =
      List.of(
          NETTY + "NettyServerStream",
          NETTY + "NettyServerHandler",
          NETTY + "NettyServerTransport.connections",
          NETTY + "NettyClientHandler",
          CORE + "AbstractClientStream",
          CORE + "ManagedChannelImpl");
  private static final Set<String> SUPPRESSED =
      Set.of(
          "Exception processing message",
          "Transport failed",
          "Stream Error",
          "Received data on closed stream",
          "Received trailers on closed stream:\n {1}\n {2}",
          "Received unexpected ping ack. Expecting {0}, got {1}",
          "Received unexpected ping ack. No ping outstanding");

  /** The installation that all {@link GrpcTransports} share, because they share the loggers. */
  static final Installation SHARED = new Installation(LOGGERS);

  /** A strong reference, because the JDK discards an unreferenced logger along with its filter. */
  private final Logger logger;

  private final @Nullable Filter previous;

  private GrpcLogFilter(Logger logger) {
    this.logger = logger;
    this.previous = logger.getFilter();
  }

  @Override
  public boolean isLoggable(LogRecord entry) {
    return !isCausedByARemoteNode(entry) && (previous == null || previous.isLoggable(entry));
  }

  /**
   * Only a node's connections run on its event loops, whereas its other threads also run the
   * application's code. On the application's server, and for a failed lookup, which any thread may
   * log, only the exception shows that an entry is about a node.
   */
  private static boolean isCausedByARemoteNode(LogRecord entry) {
    Object[] parameters = entry.getParameters();
    return entry.getThrown() instanceof FirstMessageLimit.Exceeded
        || (parameters != null && Stream.of(parameters).anyMatch(EndpointResolver::isLookupFailure))
        || (SUPPRESSED.contains(String.valueOf(entry.getMessage()))
            && Threads.hasRole(GrpcTransports.EVENT_LOOP_ROLE));
  }

  /** Keeps one filter on each logger for as long as the filters have a user. Thread-safe. */
  static final class Installation {
    private final List<String> loggers;
    private final Set<Object> users = new HashSet<>();
    private final List<GrpcLogFilter> filters = new ArrayList<>();

    Installation(List<String> loggers) {
      this.loggers = loggers;
    }

    /** Adds a user. The first user installs the filters. */
    synchronized void acquire(Object user) {
      if (users.isEmpty()) {
        loggers.forEach(name -> filters.add(new GrpcLogFilter(Logger.getLogger(name))));
        filters.forEach(filter -> filter.logger.setFilter(filter));
      }
      users.add(user);
    }

    /**
     * Removes a user. After the last user, each logger gets its previous filter back, unless the
     * application has set another filter in the meantime.
     */
    synchronized void release(Object user) {
      if (users.remove(user) && users.isEmpty()) {
        filters.stream()
            .filter(filter -> filter.equals(filter.logger.getFilter()))
            .forEach(filter -> filter.logger.setFilter(filter.previous));
        filters.clear();
      }
    }
  }
}
