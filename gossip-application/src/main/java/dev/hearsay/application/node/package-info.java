// SPDX-License-Identifier: Apache-2.0

/**
 * The node, which combines the domain's components and dispatches each input to them.
 *
 * <p>{@link dev.hearsay.application.node.GossipNode#step} handles an {@link
 * dev.hearsay.application.node.Input} by updating the state and sending messages through the ports.
 * A node has no thread of its own, so the same code runs in production and in virtual time.
 */
@NullMarked
package dev.hearsay.application.node;

import org.jspecify.annotations.NullMarked;
