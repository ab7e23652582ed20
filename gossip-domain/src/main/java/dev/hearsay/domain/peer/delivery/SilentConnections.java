// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the connections to orderers that have gone silent while new ones work, as they do when a
 * firewall forgets them. Such a connection looks like an idle channel. Keepalive takes up to 80
 * seconds to notice, because orderers allow only one ping per minute.
 *
 * <p>A connection is probed when a delivery reuses it. Each orderer's oldest connection is also
 * probed whenever it has been quiet for two seconds. A firewall that forgets any connections
 * forgets the oldest too, so the cost does not grow with the number of channels.
 *
 * <p>A late answer proves nothing, because the link may be slow or the orderer may hang.
 * Connections are dropped only if a new connection to the same orderer opens while their probes are
 * unanswered. If none opens, their deliveries are only told about the unanswered probes.
 *
 * <p>After packet loss, a working connection is silent until TCP retransmits. TCP doubles its
 * timeout with each attempt, so that can take as long again as the outage. Dropping a connection
 * restarts its partial block, so such a connection gets as much of that time as the {@linkplain
 * DownloadTimes download has taken}, and at least the connect timeout.
 *
 * <p>Call {@link #check} every {@link #INTERVAL}, and after a delivery has reused a connection.
 * Confined to one thread.
 */
@InternalApi
public final class SilentConnections {

  /** How often the caller checks its connections. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  /** The silence after which a check probes the oldest connection. */
  private static final long QUIET_NANOS = Duration.ofMillis(1_500).toNanos();

  /** With the default connect timeout, a probe is overdue at the check that follows it. */
  private static final int PROBES_PER_CONNECT_TIMEOUT = 8;

  private static final long MAX_TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();

  /** An established connection on which a delivery is waiting. Times are on the caller's clock. */
  public interface Connection {
    /** Returns the orderer's endpoint. */
    Endpoint orderer();

    /** Returns when any bytes last arrived. */
    long heardNanos();

    /** Returns when a delivery last began to use this connection. */
    long usedNanos();

    /** Sends a request that the orderer answers immediately, and that it does not log. */
    void probe();

    /**
     * Opens another connection to the orderer, and closes it again. Reports whether that worked,
     * later and on the thread that calls {@link #check}.
     */
    void tryNewConnection(Consumer<Boolean> result);

    /**
     * Returns the large blocks that have begun to arrive and are incomplete, as the requests that
     * would fetch them again.
     */
    List<DeliverRequest> partialBlocks();

    /** Tells the listeners of the connection's deliveries that the orderer does not answer. */
    void reportUnanswered();

    /** Closes the connection, and ends its deliveries with {@code CONNECTION_LOST}. */
    void drop();
  }

  private final long connectTimeoutNanos;
  private final DownloadTimes downloads = new DownloadTimes();

  /** The unanswered probes. */
  private final Map<Connection, Probe> probes = new HashMap<>();

  private final Map<Endpoint, Route> routes = new HashMap<>();

  private long checkedNanos;

  private static final class Probe {
    private final long sentNanos;

    /** When the wait for a retransmission ends, or null unless new connections work. */
    private @Nullable Long deadlineNanos;

    Probe(long sentNanos) {
      this.sentNanos = sentNanos;
    }

    boolean awaitsRetransmission(long nowNanos) {
      return deadlineNanos != null && nowNanos < deadlineNanos;
    }
  }

  /** What is known about the path to one orderer. */
  private static final class Route {
    private long roundTripNanos;
    private boolean isTrying;
  }

  /** Creates an instance for a client that waits {@code connectTimeout} for a new connection. */
  public SilentConnections(Duration connectTimeout) {
    this.connectTimeoutNanos = connectTimeout.toNanos();
  }

  /**
   * Probes and drops connections as needed.
   *
   * @param connections the connections on which deliveries are waiting, with the oldest first
   */
  public void check(List<? extends Connection> connections, long nowNanos) {
    checkedNanos = nowNanos;
    Map<Endpoint, List<Connection>> byOrderer = new LinkedHashMap<>();
    for (Connection each : connections) {
      byOrderer.computeIfAbsent(each.orderer(), first -> new ArrayList<>()).add(each);
      downloads.observe(each);
    }
    probes.keySet().retainAll(new HashSet<>(connections));
    routes.keySet().retainAll(byOrderer.keySet());
    byOrderer.forEach((orderer, toOrderer) ->
        check(routes.computeIfAbsent(orderer, first -> new Route()), toOrderer, nowNanos));
  }

  private void check(Route route, List<Connection> connections, long nowNanos) {
    Connection overdue = null;
    for (Connection each : connections) {
      Probe probe = probes.get(each);
      if (probe == null) {
        continue;
      }
      if (each.heardNanos() > probe.sentNanos) {
        probes.remove(each);
        route.roundTripNanos = each.heardNanos() - probe.sentNanos;
      } else if (nowNanos - probe.sentNanos >= timeoutNanos(route)
          && !probe.awaitsRetransmission(nowNanos)) {
        overdue = each;
      }
    }
    if (nowNanos - connections.getFirst().heardNanos() >= QUIET_NANOS) {
      probe(connections.getFirst(), nowNanos);
    }
    for (Connection each : connections) {
      if (each.usedNanos() > each.heardNanos()) {
        probe(each, nowNanos);
      }
    }
    if (overdue != null && !route.isTrying) {
      race(route, overdue, connections, nowNanos);
    }
  }

  /**
   * A probe takes one round trip and a new connection takes three, so a working connection wins.
   */
  private void race(Route route, Connection overdue, List<Connection> suspects, long nowNanos) {
    route.isTrying = true;
    suspects.forEach(each -> probe(each, nowNanos));
    overdue.tryNewConnection(hasOpened -> {
      route.isTrying = false;
      for (Connection each : suspects) {
        Probe probe = probes.get(each);
        if (probe != null && probe.sentNanos <= nowNanos && each.heardNanos() <= probe.sentNanos) {
          judge(each, probe, hasOpened, nowNanos);
        }
      }
    });
  }

  /** Handles a connection that has stayed silent during a race. */
  private void judge(Connection silent, Probe probe, boolean hasNewOneOpened, long raceNanos) {
    if (!hasNewOneOpened) {
      probe.deadlineNanos = null;
      silent.reportUnanswered();
    } else if (!silent.partialBlocks().isEmpty() && probe.deadlineNanos == null) {
      long latestEndOfOutage = raceNanos + connectTimeoutNanos;
      long latestRetransmission = latestEndOfOutage + (latestEndOfOutage - silent.heardNanos());
      long worthWaiting = Math.max(connectTimeoutNanos, downloads.nanosAtStake(silent));
      probe.deadlineNanos = Math.min(latestRetransmission, checkedNanos + worthWaiting);
    } else if (!probe.awaitsRetransmission(raceNanos)) {
      silent.drop();
    }
  }

  /** Follows the last round trip, so that a slow link does not cause a new connection per probe. */
  private long timeoutNanos(Route route) {
    return Math.max(
        connectTimeoutNanos / PROBES_PER_CONNECT_TIMEOUT,
        Math.min(2 * route.roundTripNanos, MAX_TIMEOUT_NANOS));
  }

  private void probe(Connection connection, long nowNanos) {
    if (probes.putIfAbsent(connection, new Probe(nowNanos)) == null) {
      connection.probe();
    }
  }
}
