// SPDX-License-Identifier: Apache-2.0

/**
 * The gossip service: the API ({@code service}), the node that combines the domain's components
 * ({@code node}), and the loop that feeds the node one input at a time ({@code loop}). On an {@code
 * eventloop}, a {@code follower} passes the blocks that the {@code judge} accepts to a {@code
 * store}.
 *
 * <p>Its driving port is {@link dev.hearsay.application.service.GossipService}, and {@link
 * dev.hearsay.domain.port} lists its driven ports. The subpackages that are not in this module
 * belong to {@code peer-application} and {@code adapter-recording}.
 */
@NullMarked
package dev.hearsay.application;

import org.jspecify.annotations.NullMarked;
