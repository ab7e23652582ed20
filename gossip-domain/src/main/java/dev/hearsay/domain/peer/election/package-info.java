// SPDX-License-Identifier: Apache-2.0

/**
 * Leader election, in which an organization's peers agree on which of them fetches a channel's
 * blocks from the orderers. {@link dev.hearsay.domain.peer.election.LeaderElection} represents one
 * candidate, and {@link dev.hearsay.domain.peer.election.Standby} decides when a follower fetches
 * blocks in place of a failed leader.
 *
 * <p>Departures from Fabric:
 *
 * <ul>
 *   <li>Succession, answers to proposals, and standbys: {@code docs/differences.md#leader-election}
 *   <li>The resignation message: {@code docs/protocol/extensions.md#resignation}
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.peer.election;

import org.jspecify.annotations.NullMarked;
