// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import java.util.List;
import java.util.Set;
import java.util.logging.Logger;

/**
 * A filter that suppresses gRPC's log entries about errors caused by remote nodes: oversized
 * messages, failed TLS handshakes, invalid HTTP/2 and unknown host names. Without the filter, gRPC
 * would log a stack trace every time a remote node triggered one of these errors. The transport
 * reports them as closed links instead. All other gRPC entries are still logged.
 */
final class GrpcLogFilter {

  private static final String NETTY = "io.grpc.netty.shaded.io.grpc.netty.";
  private static final String CORE = "io.grpc.internal.";
  private static final Set<String> SUPPRESSED =
      Set.of(
          "Exception processing message",
          "Transport failed",
          "Stream Error",
          "Received data on closed stream",
          "Received trailers on closed stream:\n {1}\n {2}",
          "Received unexpected ping ack. Expecting {0}, got {1}",
          "Received unexpected ping ack. No ping outstanding",
          "[{0}] Failed to resolve name. status={1}");

  /**
   * Strong references to the loggers. The JDK discards an unreferenced logger along with its
   * filter.
   */
  private final List<Logger> loggers =
      List.of(
          Logger.getLogger(NETTY + "NettyServerStream"),
          Logger.getLogger(NETTY + "NettyServerHandler"),
          Logger.getLogger(NETTY + "NettyServerTransport.connections"),
          Logger.getLogger(NETTY + "NettyClientHandler"),
          Logger.getLogger(CORE + "AbstractClientStream"),
          Logger.getLogger(CORE + "ManagedChannelImpl"));

  GrpcLogFilter() {
    for (Logger logger : loggers) {
      logger.setFilter(entry -> !SUPPRESSED.contains(entry.getMessage()));
    }
  }
}
