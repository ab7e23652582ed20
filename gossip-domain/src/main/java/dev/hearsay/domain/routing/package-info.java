// SPDX-License-Identifier: Apache-2.0

/**
 * Decides which messages are pushed to which peers.
 *
 * <p>{@link dev.hearsay.domain.routing.Router} applies the rules in this order: {@code
 * ChannelRouting}, {@code OrgRouting}, {@code AliveRouting}. {@link
 * dev.hearsay.domain.routing.PeerSelector} picks random peers from those that a rule allows. The
 * targets for blocks are selected by a pluggable {@link
 * dev.hearsay.domain.routing.DisseminationStrategy}:
 *
 * <ul>
 *   <li>{@link dev.hearsay.domain.routing.FabricPush} pushes to a few random peers. Each node
 *       receives about three copies, and a few nodes receive none.
 *   <li>{@link dev.hearsay.domain.routing.PrefixTreePush} pushes along the {@link
 *       dev.hearsay.domain.routing.PrefixTree}. Each node receives one copy.
 *   <li>{@link dev.hearsay.domain.routing.Flood} pushes to every peer. Each node receives as many
 *       copies as there are nodes.
 *   <li>Custom strategies can be added with a {@link dev.hearsay.domain.routing.StrategyProvider}.
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.routing;

import org.jspecify.annotations.NullMarked;
