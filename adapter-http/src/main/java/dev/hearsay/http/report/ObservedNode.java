// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.application.service.GossipService;
import java.util.List;
import java.util.function.Supplier;

/**
 * A running node whose state can be read, and what it has reported.
 *
 * @param channels returns the status of each channel with a ledger
 */
public record ObservedNode(
    GossipService service, NodeObserver observer, Supplier<List<ChannelStatus>> channels) {}
