// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.time.DerivedTimeout;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The intervals and limits for membership. The names and defaults are the same as in Fabric.
 *
 * @param aliveTimeInterval the interval between this node's heartbeats
 * @param aliveExpirationTimeout how long a member can go without a heartbeat before it is declared
 *     dead; checked ten times per timeout period
 * @param reconnectInterval the interval between rounds of probing dead members, and the maximum
 *     interval between attempts to reach a seed
 * @param maxConnectionAttempts the number of failed attempts to reach a seed before failure reports
 *     start to include the attempt count. The node keeps trying even after this many attempts
 * @param msgExpirationFactor the number of expiration timeouts after which a dead member is removed
 * @param publishCertPeriod how long this node includes its identity in its heartbeats after it
 *     starts, or after it was last alone
 * @param pullInterval the interval between rounds of membership requests
 * @param pullPeerNum the number of random members queried in each round. Additional members are
 *     queried when some member's heartbeats are overdue
 * @param responseTimeout how long a seed may take to respond to a membership request
 * @param limits the count and size limits
 * @param isExpirationSet whether the application has set {@code aliveExpirationTimeout}
 * @param isReconnectSet whether the application has set {@code reconnectInterval}
 */
public record DiscoverySettings(
    Duration aliveTimeInterval,
    Duration aliveExpirationTimeout,
    Duration reconnectInterval,
    int maxConnectionAttempts,
    int msgExpirationFactor,
    Duration publishCertPeriod,
    Duration pullInterval,
    int pullPeerNum,
    Duration responseTimeout,
    DiscoveryLimits limits,
    boolean isExpirationSet,
    boolean isReconnectSet) {

  private static final int HEARTBEAT_BATCHES_PER_INTERVAL = 20;
  private static final int HEARTBEATS_PER_TIMEOUT = 5;

  /**
   * Validates the settings and checks that they are consistent with each other.
   *
   * @throws IllegalArgumentException if a setting is invalid; the message identifies the setting
   *     and the requirement
   */
  public DiscoverySettings {
    Require.positive("aliveTimeInterval", aliveTimeInterval);
    Require.positive("aliveExpirationTimeout", aliveExpirationTimeout);
    Require.positive("reconnectInterval", reconnectInterval);
    Require.positive("maxConnectionAttempts", maxConnectionAttempts);
    Require.positive("msgExpirationFactor", msgExpirationFactor);
    Require.positive("pullInterval", pullInterval);
    Require.positive("pullPeerNum", pullPeerNum);
    Require.positive("responseTimeout", responseTimeout);
    Require.notNegative("publishCertPeriod", publishCertPeriod);
    Require.longer(
        "aliveExpirationTimeout", aliveExpirationTimeout, "aliveTimeInterval", aliveTimeInterval);
  }

  /**
   * Returns how long a node may hold heartbeats from known members in a batch before pushing them.
   * The delay is 5% of {@link #aliveTimeInterval}. A heartbeat reaches all members within about
   * five hops, so even if it is delayed at every hop, it arrives long before the next heartbeat is
   * sent.
   */
  public Duration heartbeatBatchDelay() {
    return aliveTimeInterval.dividedBy(HEARTBEAT_BATCHES_PER_INTERVAL);
  }

  /** Returns Fabric's default settings. */
  public static DiscoverySettings defaults() {
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these settings. For example: {@code with(values ->
   * values.pullPeerNum = 5)}. Unless they are set, the expiration timeout and the reconnect
   * interval grow to five times a longer {@code aliveTimeInterval}.
   */
  public DiscoverySettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.aliveTimeInterval = aliveTimeInterval;
    values.aliveExpirationTimeout =
        values.expiration.offer(aliveExpirationTimeout, isExpirationSet);
    values.reconnectInterval = values.reconnect.offer(reconnectInterval, isReconnectSet);
    values.maxConnectionAttempts = maxConnectionAttempts;
    values.msgExpirationFactor = msgExpirationFactor;
    values.publishCertPeriod = publishCertPeriod;
    values.pullInterval = pullInterval;
    values.pullPeerNum = pullPeerNum;
    values.responseTimeout = responseTimeout;
    values.limits = limits;
    change.accept(values);
    values.aliveExpirationTimeout =
        values.expiration.resolve(
            values.aliveExpirationTimeout,
            values.aliveTimeInterval.multipliedBy(HEARTBEATS_PER_TIMEOUT));
    boolean isSameInterval = values.aliveTimeInterval.equals(aliveTimeInterval);
    values.reconnectInterval =
        values.reconnect.resolve(
            values.reconnectInterval,
            isSameInterval ? reconnectInterval : values.aliveExpirationTimeout);
    return values.build();
  }

  /**
   * Returns a copy of these settings in which all durations are divided by {@code factor}, except
   * for {@code publishCertPeriod}.
   */
  public DiscoverySettings faster(int factor) {
    return new DiscoverySettings(
        aliveTimeInterval.dividedBy(factor),
        aliveExpirationTimeout.dividedBy(factor),
        reconnectInterval.dividedBy(factor),
        maxConnectionAttempts,
        msgExpirationFactor,
        publishCertPeriod,
        pullInterval.dividedBy(factor),
        pullPeerNum,
        responseTimeout.dividedBy(factor),
        limits,
        isExpirationSet,
        isReconnectSet);
  }

  /** Returns a copy of these settings with the given limits. */
  public DiscoverySettings withLimits(DiscoveryLimits others) {
    return with(settings -> settings.limits = others);
  }

  /** Returns the interval between checks for members whose heartbeats have timed out. */
  public Duration expirationCheckInterval() {
    return aliveExpirationTimeout.dividedBy(10);
  }

  /**
   * Returns how long a member is kept after its last heartbeat. Once the member is removed, that
   * heartbeat is kept as a tombstone for the same length of time.
   */
  public Duration memoryOfSilent() {
    return aliveExpirationTimeout.multipliedBy(msgExpirationFactor);
  }

  /** Returns the interval between sweeps that remove expired members. */
  public Duration sweepInterval() {
    return memoryOfSilent().dividedBy(100);
  }

  /** A mutable builder for discovery settings. Its field initializers define the default values. */
  public static final class Builder {
    public Duration aliveTimeInterval = Duration.ofSeconds(5);
    public Duration aliveExpirationTimeout = Duration.ofSeconds(25);
    public Duration reconnectInterval = Duration.ofSeconds(25);
    public int maxConnectionAttempts = 120;
    public int msgExpirationFactor = 20;
    public Duration publishCertPeriod = Duration.ofSeconds(10);
    public Duration pullInterval = Duration.ofSeconds(4);
    public int pullPeerNum = 3;
    public Duration responseTimeout = Duration.ofSeconds(5);
    public DiscoveryLimits limits = DiscoveryLimits.defaults();
    private final DerivedTimeout expiration = new DerivedTimeout();
    private final DerivedTimeout reconnect = new DerivedTimeout();

    private Builder() {}

    private DiscoverySettings build() {
      return new DiscoverySettings(
          aliveTimeInterval,
          aliveExpirationTimeout,
          reconnectInterval,
          maxConnectionAttempts,
          msgExpirationFactor,
          publishCertPeriod,
          pullInterval,
          pullPeerNum,
          responseTimeout,
          limits,
          expiration.isSet(),
          reconnect.isSet());
    }
  }
}
