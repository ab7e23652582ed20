// SPDX-License-Identifier: Apache-2.0

/**
 * Membership: which nodes are alive, which are dead, and who may learn about whom.
 *
 * <p>{@link dev.hearsay.domain.discovery.Discovery} is the entry point. Where to look:
 *
 * <ul>
 *   <li>{@code AliveHandler} takes heartbeats: rejects stale ones, has new ones verified, applies
 *       and relays them.
 *   <li>{@code MemberLifecycle} decides when a member is alive, dead or forgotten; {@code
 *       MembershipTable} stores the result.
 *   <li>{@code HeartbeatPublisher} sends the heartbeats of this node; {@code OtherIncarnation}
 *       knows of other processes with its identity.
 *   <li>{@code MembershipSync} asks other nodes for their members, {@code MembershipResponder}
 *       answers such requests.
 *   <li>{@link dev.hearsay.domain.discovery.DisclosurePolicy} has the rules who may learn of whom,
 *       for all kinds of messages.
 *   <li>{@code SeedConnector} connects to bootstrap and anchor peers, {@code Reconnector} tries to
 *       reach dead members again.
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.discovery;

import org.jspecify.annotations.NullMarked;
