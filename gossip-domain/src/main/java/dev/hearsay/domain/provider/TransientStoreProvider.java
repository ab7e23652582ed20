// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

import dev.hearsay.domain.port.TransientStore;

/**
 * A plugin that creates the store for a node's private data. Hearsay is responsible for closing the
 * store.
 */
public interface TransientStoreProvider extends AdapterProvider<TransientStore> {}
