// SPDX-License-Identifier: Apache-2.0

/**
 * The plugin interfaces that register adapters by name, so that {@code hearsay node} and {@code
 * hearsay demo} can use them without any change to Hearsay's source code.
 *
 * <p>A JAR in Hearsay's {@code plugins} directory implements {@link
 * dev.hearsay.domain.provider.TransportProvider}, {@link
 * dev.hearsay.domain.provider.CryptoProvider}, {@link dev.hearsay.domain.provider.MetricsProvider}
 * or {@link dev.hearsay.domain.provider.TransientStoreProvider}, and lists the implementing class
 * in {@code META-INF/services}, as {@link java.util.ServiceLoader} requires. A JAR can also provide
 * a strategy for pushing blocks; see {@link dev.hearsay.domain.routing.StrategyProvider}.
 * Applications that embed a node pass their adapters to it directly and do not need these
 * interfaces.
 */
@NullMarked
package dev.hearsay.domain.provider;

import org.jspecify.annotations.NullMarked;
