// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

/**
 * A plugin that creates the transport for a node. Hearsay starts and closes the transport. When the
 * node's certificate files change, Hearsay closes the transport and starts a new one on the same
 * port.
 */
public interface TransportProvider extends AdapterProvider<TransportAdapter> {}
