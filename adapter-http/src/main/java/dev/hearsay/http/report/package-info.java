// SPDX-License-Identifier: Apache-2.0

/**
 * What can be seen of running nodes from outside, for the admin interface and the live map: {@link
 * dev.hearsay.http.report.NodeObserver} remembers the events of one node, and {@link
 * dev.hearsay.http.report.EventFeed} passes those of all nodes on. What a node knows is in {@link
 * dev.hearsay.http.report.NodeSummary}, which the demo prints, too.
 */
@InternalApi
@NullMarked
package dev.hearsay.http.report;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
