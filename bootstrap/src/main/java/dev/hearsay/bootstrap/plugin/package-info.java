// SPDX-License-Identifier: Apache-2.0

/**
 * Adapters from jars that were added to the program. {@link dev.hearsay.bootstrap.plugin.Plugins}
 * loads them, and {@link dev.hearsay.bootstrap.plugin.AdapterCatalog} decides whether a name stands
 * for one of them or for a built-in one.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
