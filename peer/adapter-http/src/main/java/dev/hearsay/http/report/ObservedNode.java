// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.peer.operate.ChannelStatus;
import java.util.List;
import java.util.function.Supplier;

/**
 * A running node whose state can be read, together with the observer of its events.
 *
 * @param channels supplies the status of each channel that has a ledger
 * @param stalls supplies the channels that make no progress
 */
public record ObservedNode(
    GossipService service,
    NodeObserver observer,
    Supplier<List<ChannelStatus>> channels,
    Supplier<List<Stall>> stalls) {}
