// SPDX-License-Identifier: Apache-2.0

/**
 * The protocol's basic value types: peers, organizations, channels, endpoints, and the logical
 * timestamps that order a peer's messages.
 *
 * <p>All of these types are immutable. Strings and byte strings are kept exactly as they were
 * received, without normalization.
 */
@NullMarked
package dev.hearsay.domain.id;

import org.jspecify.annotations.NullMarked;
