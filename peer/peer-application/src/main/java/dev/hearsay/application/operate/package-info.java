// SPDX-License-Identifier: Apache-2.0

/**
 * The use cases of a long-running peer, which outlives its gossip nodes. {@link
 * dev.hearsay.application.operate.PeerAdministration} is the driving port of the admin API. {@link
 * dev.hearsay.application.operate.CredentialRenewal} decides when to adopt new certificates, and
 * {@link dev.hearsay.application.operate.ReplaceNode} does so.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.operate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
