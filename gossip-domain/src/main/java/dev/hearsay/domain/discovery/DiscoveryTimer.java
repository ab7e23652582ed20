// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;

/** The timers that discovery uses. Each is delivered to {@link Discovery#timer} when it fires. */
@InternalApi
public sealed interface DiscoveryTimer {

  /** The next regular heartbeat. */
  record HeartbeatDue() implements DiscoveryTimer {}

  /** One of the two extra heartbeats sent shortly after the first member is discovered. */
  record EarlyHeartbeatDue() implements DiscoveryTimer {}

  /** The next regular round of membership requests. */
  record SyncDue() implements DiscoveryTimer {}

  /** An extra round of membership requests shortly after a member is discovered. */
  record EarlySyncDue() implements DiscoveryTimer {}

  /** The next check for members whose heartbeats have timed out. */
  record ExpirationCheckDue() implements DiscoveryTimer {}

  /** The next sweep that removes expired members. */
  record SweepDue() implements DiscoveryTimer {}

  /** The next round of probing dead members. */
  record ReconnectDue() implements DiscoveryTimer {}

  /**
   * The next probe of a seed that was recently declared dead.
   *
   * @param heardNanos when the seed's last heartbeat arrived, which identifies the outage
   * @param attempt the number of this probe, starting at 1
   */
  record SeedProbeDue(PkiId seed, long heardNanos, int attempt) implements DiscoveryTimer {}

  /**
   * The next attempt to connect to a seed.
   *
   * @param attempt the number of the attempt that failed
   */
  record SeedRetryDue(Endpoint seed, int attempt) implements DiscoveryTimer {}

  /**
   * The deadline for a seed to respond.
   *
   * @param attempt the number of the attempt that is waiting for the response
   */
  record SeedAnswerDue(Endpoint seed, int attempt) implements DiscoveryTimer {}
}
