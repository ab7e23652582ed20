// SPDX-License-Identifier: Apache-2.0

/**
 * The live map of a network. The page's static files are resources in this package, and the page is
 * updated through {@link dev.hearsay.http.map.Observation}s.
 */
@InternalApi
@NullMarked
package dev.hearsay.http.map;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
