// SPDX-License-Identifier: Apache-2.0

/**
 * Implements the pull protocol, in which peers offer each other digests of the items they have and
 * request the items they are missing. Pull is used for identities and blocks.
 *
 * <p>{@link dev.hearsay.domain.pull.PullEngine} is the entry point, and relies on a {@link
 * dev.hearsay.domain.pull.PullMediator} to interpret the items. The engine sends requests, {@code
 * PullResponder} answers them, and {@code PullRound} holds the state of a round.
 *
 * <p>Departures from Fabric:
 *
 * <ul>
 *   <li>Rounds that start early: {@code docs/differences.md#delivery-and-pull}
 *   <li>Timeouts for large items: {@code docs/differences.md#slow-links}
 *   <li>Hints in hellos, and empty responses: {@code docs/protocol/extensions.md#height-in-a-hello}
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.pull;

import org.jspecify.annotations.NullMarked;
