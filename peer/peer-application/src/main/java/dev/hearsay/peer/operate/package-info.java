// SPDX-License-Identifier: Apache-2.0

/**
 * The use cases of a long-running peer, which outlives its gossip nodes. {@link
 * dev.hearsay.peer.operate.PeerAdministration} is the driving port of the admin API. {@link
 * dev.hearsay.peer.operate.CredentialRenewal} decides when to adopt new certificates, and {@link
 * dev.hearsay.peer.operate.ReplaceNode} does so.
 */
@InternalApi
@NullMarked
package dev.hearsay.peer.operate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
