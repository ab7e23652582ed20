// SPDX-License-Identifier: Apache-2.0

/**
 * Creates complete nodes with Guice, on top of the modules in {@link dev.hearsay.bootstrap.gossip}.
 * {@link dev.hearsay.bootstrap.wiring.HearsayModule} is the composition root, and there is one
 * module for each adapter. {@link dev.hearsay.bootstrap.wiring.Assembly} creates all objects before
 * anything is started.
 */
@NullMarked
package dev.hearsay.bootstrap.wiring;

import org.jspecify.annotations.NullMarked;
