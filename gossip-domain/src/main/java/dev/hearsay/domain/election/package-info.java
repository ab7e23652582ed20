// SPDX-License-Identifier: Apache-2.0

/**
 * Leader election, in which an organization's peers agree on which of them fetches a channel's
 * blocks from the orderers. {@link dev.hearsay.domain.election.LeaderElection} represents one
 * candidate, and {@link dev.hearsay.domain.election.Standby} decides when a follower fetches blocks
 * in place of a failed leader.
 */
@NullMarked
package dev.hearsay.domain.election;

import org.jspecify.annotations.NullMarked;
