// SPDX-License-Identifier: Apache-2.0

/**
 * Limits: {@link dev.hearsay.domain.limit.Require} checks the settings that state them, and {@link
 * dev.hearsay.domain.limit.BoundedCollections} creates collections that keep to one.
 *
 * <p>Any package may use this one, which uses no other.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.limit;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
