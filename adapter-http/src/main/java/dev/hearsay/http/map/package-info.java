// SPDX-License-Identifier: Apache-2.0

/**
 * The live map: the files of its page are resources of this package, and it is told what happens by
 * {@link dev.hearsay.http.map.Observation}s.
 */
@InternalApi
@NullMarked
package dev.hearsay.http.map;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
