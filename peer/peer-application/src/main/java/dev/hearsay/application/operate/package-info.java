// SPDX-License-Identifier: Apache-2.0

/**
 * The use cases of a long-running peer, which outlives its gossip nodes. {@link
 * dev.hearsay.application.operate.PeerAdministration} is the driving port of the admin API.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.operate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
