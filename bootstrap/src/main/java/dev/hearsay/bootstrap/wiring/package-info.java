// SPDX-License-Identifier: Apache-2.0

/**
 * Creates full nodes with Guice, on top of the modules in {@link dev.hearsay.bootstrap.gossip}.
 *
 * <p><b>Most applications do not need this package.</b> They install {@link
 * dev.hearsay.bootstrap.gossip.GossipModule} for the gossip service, or use {@code EmbeddedNode}
 * for a full node.
 *
 * <p>This package is for {@code hearsay node}, and for applications that assemble a full node in
 * their own injector. {@link dev.hearsay.bootstrap.wiring.HearsayModule} is the composition root,
 * and {@link dev.hearsay.bootstrap.wiring.Assembly} creates all objects before anything is started.
 * An adapter is one binding, of {@code CryptoAdapter} or {@code TransportAdapter}, as with {@code
 * GossipModule}.
 */
@NullMarked
package dev.hearsay.bootstrap.wiring;

import org.jspecify.annotations.NullMarked;
