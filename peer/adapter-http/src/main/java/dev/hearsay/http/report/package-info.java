// SPDX-License-Identifier: Apache-2.0

/**
 * The externally visible state of running nodes, for the admin API and the live map. {@link
 * dev.hearsay.http.report.NodeObserver} tracks the events of one node, and {@link
 * dev.hearsay.http.report.EventFeed} distributes the events of all nodes. {@link
 * dev.hearsay.http.report.NodeSummary} is a snapshot of a node's state, which the demo also prints.
 */
@InternalApi
@NullMarked
package dev.hearsay.http.report;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
