// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;

/**
 * A listener that the node calls on its own threads, without a queue. This saves a thread, and the
 * listener never loses an event. Only Hearsay's own listeners qualify, because an implementation
 * must be thread-safe and must never block.
 */
@InternalApi
@FunctionalInterface
public interface InlineListener extends GossipMetrics {}
