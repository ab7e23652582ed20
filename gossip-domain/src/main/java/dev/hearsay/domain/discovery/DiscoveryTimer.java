// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;

/** The timers of discovery. Each comes back to {@link Discovery#timer}. */
@InternalApi
public sealed interface DiscoveryTimer {

  /** The next regular heartbeat. */
  record HeartbeatDue() implements DiscoveryTimer {}

  /** One of the two extra heartbeats soon after the first member was found. */
  record EarlyHeartbeatDue() implements DiscoveryTimer {}

  /** The next regular round of membership requests. */
  record SyncDue() implements DiscoveryTimer {}

  /** An extra round of membership requests soon after a member was found. */
  record EarlySyncDue() implements DiscoveryTimer {}

  /** The next check for silent members. */
  record ExpirationCheckDue() implements DiscoveryTimer {}

  /** The next check for members to be forgotten. */
  record SweepDue() implements DiscoveryTimer {}

  /** The next round of probes of dead members. */
  record ReconnectDue() implements DiscoveryTimer {}

  /**
   * The next attempt to connect to a seed.
   *
   * @param attempt the attempt that failed
   */
  record SeedRetryDue(Endpoint seed, int attempt) implements DiscoveryTimer {}

  /**
   * The end of the time that a seed has to respond.
   *
   * @param attempt the attempt that waits for the response
   */
  record SeedAnswerDue(Endpoint seed, int attempt) implements DiscoveryTimer {}
}
