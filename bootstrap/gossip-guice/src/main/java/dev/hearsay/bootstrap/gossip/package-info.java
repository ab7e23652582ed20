// SPDX-License-Identifier: Apache-2.0

/**
 * Wires the gossip service with Guice. Start with {@link
 * dev.hearsay.bootstrap.gossip.GossipModule}, which installs the modules for the service and for
 * each of its adapters. {@code hearsay node} installs the same modules, and adds the peer.
 */
@NullMarked
package dev.hearsay.bootstrap.gossip;

import org.jspecify.annotations.NullMarked;
