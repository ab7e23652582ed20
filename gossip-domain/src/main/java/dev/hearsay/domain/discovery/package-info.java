// SPDX-License-Identifier: Apache-2.0

/**
 * Membership: which peers are alive, which are dead, and which peers may learn about each other.
 *
 * <p>{@link dev.hearsay.domain.discovery.Discovery} is the entry point. The work is divided as
 * follows:
 *
 * <ul>
 *   <li>{@code AliveHandler} processes incoming heartbeats. It rejects stale ones, and verifies,
 *       applies and forwards new ones.
 *   <li>{@code MemberLifecycle} decides when a member is alive, dead or forgotten, and {@code
 *       MembershipTable} stores the result.
 *   <li>{@code HeartbeatPublisher} sends this node's heartbeats, and {@code OtherIncarnation}
 *       tracks other processes that have the same identity.
 *   <li>{@code MembershipSync} asks peers for the members they know, and {@code
 *       MembershipResponder} responds to such requests.
 *   <li>{@link dev.hearsay.domain.discovery.DisclosurePolicy} defines which peers may learn about
 *       which members, for every kind of message.
 *   <li>{@code SeedConnector} connects to bootstrap and anchor peers, and {@code Reconnector} tries
 *       to reconnect to dead members.
 * </ul>
 *
 * <p>Departures from Fabric:
 *
 * <ul>
 *   <li>Expiration, seeds, responses and incarnations: {@code docs/differences.md#membership}
 *   <li>Fingerprints in membership requests: {@code docs/protocol/extensions.md#fingerprints}
 *   <li>Flags in heartbeats: {@code docs/protocol/extensions.md#feature-flags}
 *   <li>Large messages as a sign of life: {@code docs/differences.md#slow-links}
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.discovery;

import org.jspecify.annotations.NullMarked;
