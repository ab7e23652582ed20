// SPDX-License-Identifier: Apache-2.0

/**
 * Leader election, in which an organization's peers agree on which of them fetches a channel's
 * blocks from the orderers. {@link dev.hearsay.domain.election.LeaderElection} represents one
 * candidate.
 */
@NullMarked
package dev.hearsay.domain.election;

import org.jspecify.annotations.NullMarked;
