// SPDX-License-Identifier: Apache-2.0

/**
 * Adapters from plugin JARs. {@link dev.hearsay.bootstrap.plugin.Plugins} loads them, and {@link
 * dev.hearsay.bootstrap.plugin.AdapterCatalog} resolves a name to either a plugin adapter or a
 * built-in one.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
