// SPDX-License-Identifier: Apache-2.0

/**
 * Creates complete nodes with Guice, on top of the modules in {@link dev.hearsay.bootstrap.gossip}.
 * {@link dev.hearsay.bootstrap.wiring.HearsayModule} is the composition root, and {@link
 * dev.hearsay.bootstrap.wiring.Assembly} creates all objects before anything is started.
 *
 * <p>The modules that are marked as facades are for applications; Hearsay itself does not install
 * them, and they are not the code to copy. A facade takes its settings as arguments and adds no
 * bindings for them, so that it cannot conflict with the bindings of an existing application. For
 * the same reason, the crypto modules here bind the three ports but not {@code CryptoAdapter}. To
 * replace such an adapter as a whole, override it with a {@link
 * dev.hearsay.bootstrap.wiring.CryptoAdapterModule}.
 */
@NullMarked
package dev.hearsay.bootstrap.wiring;

import org.jspecify.annotations.NullMarked;
