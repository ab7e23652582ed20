// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.connection.ConnectionSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import java.time.Duration;

/**
 * The settings that determine how often nodes send heartbeats and when a silent node is declared
 * dead. The record components are named after Fabric's settings.
 *
 * @param aliveTimeInterval the interval between a node's heartbeats
 * @param aliveExpirationTimeout how long a node may go without a new heartbeat before it is
 *     declared dead; must be longer than the interval
 */
public record Heartbeats(Duration aliveTimeInterval, Duration aliveExpirationTimeout) {

  private static final int INTERVALS_PER_TIMEOUT = 5;
  private static final int RESPONSES_PER_TIMEOUT = 5;
  private static final int FIRST_BACK_OFFS = 100;

  /** Checks that the interval is positive and shorter than the timeout. */
  public Heartbeats {
    if (!aliveTimeInterval.isPositive()
        || aliveExpirationTimeout.compareTo(aliveTimeInterval) <= 0) {
      throw new IllegalArgumentException(
          "heartbeats every %s with a timeout of %s cannot be simulated"
              .formatted(Script.text(aliveTimeInterval), Script.text(aliveExpirationTimeout)));
    }
  }

  /**
   * Returns settings with the given interval and a timeout five times as long, which is Fabric's
   * ratio.
   */
  public static Heartbeats every(Duration aliveTimeInterval) {
    return new Heartbeats(aliveTimeInterval, aliveTimeInterval.multipliedBy(INTERVALS_PER_TIMEOUT));
  }

  /** Returns Fabric's defaults divided by {@code factor}. */
  public static Heartbeats faster(int factor) {
    DiscoverySettings usual = DiscoverySettings.defaults().faster(factor);
    return new Heartbeats(usual.aliveTimeInterval(), usual.aliveExpirationTimeout());
  }

  /**
   * Applies these heartbeat settings to a node's settings. Dependent timeouts are derived in the
   * same way as for a node that configures only these two values.
   */
  NodeSettings in(NodeSettings node) {
    return node.with(in(node.discovery())).with(in(node.connections()));
  }

  private DiscoverySettings in(DiscoverySettings discovery) {
    return discovery.with(changed -> {
      changed.aliveTimeInterval = aliveTimeInterval;
      changed.aliveExpirationTimeout = aliveExpirationTimeout;
      changed.reconnectInterval = aliveExpirationTimeout;
      changed.responseTimeout =
          shorter(changed.responseTimeout, aliveExpirationTimeout.dividedBy(RESPONSES_PER_TIMEOUT));
    });
  }

  private ConnectionSettings in(ConnectionSettings connections) {
    return connections.with(changed ->
        changed.dialing =
            changed.dialing.with(dialing -> {
              dialing.firstBackOff =
                  shorter(dialing.firstBackOff, aliveExpirationTimeout.dividedBy(FIRST_BACK_OFFS));
              dialing.longestBackOff = aliveExpirationTimeout;
            }));
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
