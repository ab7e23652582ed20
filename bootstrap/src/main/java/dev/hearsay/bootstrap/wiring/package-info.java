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
 * Such applications, and existing ones that install {@code NodeModule}, choose their adapters from
 * nine modules:
 *
 * <ul>
 *   <li>Crypto: {@link dev.hearsay.bootstrap.wiring.BcCryptoModule}, {@link
 *       dev.hearsay.bootstrap.wiring.Ed25519CryptoModule}, {@link
 *       dev.hearsay.bootstrap.wiring.CryptoAdapterModule}
 *   <li>Transport: {@link dev.hearsay.bootstrap.wiring.GrpcTransportModule}, {@link
 *       dev.hearsay.bootstrap.wiring.TlsSocketTransportModule}, {@link
 *       dev.hearsay.bootstrap.wiring.MemoryTransportModule}, {@link
 *       dev.hearsay.bootstrap.wiring.TransportAdapterModule}
 *   <li>Metrics: {@link dev.hearsay.bootstrap.wiring.MetricsModule}
 *   <li>The codec, only next to a bare {@code NodeModule}: {@link
 *       dev.hearsay.bootstrap.wiring.CodecModule}
 * </ul>
 *
 * <p>Each of them takes its settings as arguments and binds no key for them, so it cannot conflict
 * with the application's bindings. For the same reason, the crypto modules bind the three ports but
 * not {@code CryptoAdapter}. To replace such an adapter as a whole, override it with a {@code
 * CryptoAdapterModule}.
 *
 * <p>{@code hearsay node} installs none of the nine. It binds its settings itself, and uses {@code
 * BouncyCastleModule}, {@code GrpcModule} and {@code PrometheusModule}, as {@code GossipModule}
 * does. Both applications and {@code hearsay node} use {@code HearsayModule}, {@code LedgerModule},
 * {@code GrpcOrdererModule}, {@code PrivateDataModule}, {@code LogModule} and {@code
 * ListenerModule}.
 */
@NullMarked
package dev.hearsay.bootstrap.wiring;

import org.jspecify.annotations.NullMarked;
