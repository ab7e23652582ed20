// SPDX-License-Identifier: Apache-2.0

/**
 * The settings of the leader election. Applications pass them to an embedded node, so they have
 * kept this package name. The election itself is in {@code dev.hearsay.domain.peer.election}.
 */
@NullMarked
package dev.hearsay.domain.election;

import org.jspecify.annotations.NullMarked;
