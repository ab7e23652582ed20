// SPDX-License-Identifier: Apache-2.0

/**
 * Utilities for enforcing limits. {@link dev.hearsay.domain.limit.Require} validates the settings
 * that define limits, and {@link dev.hearsay.domain.limit.BoundedCollections} creates collections
 * that stay within a limit. {@link dev.hearsay.domain.limit.PrintableText} limits the length and
 * characters of untrusted text.
 *
 * <p>This package depends on no other package, so any package may use it.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.limit;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
