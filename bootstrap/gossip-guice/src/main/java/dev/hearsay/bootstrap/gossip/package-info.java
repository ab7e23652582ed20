// SPDX-License-Identifier: Apache-2.0

/**
 * Wires the gossip service with Guice. Applications install {@link
 * dev.hearsay.bootstrap.gossip.GossipModule}, or {@link dev.hearsay.bootstrap.gossip.ServiceModule}
 * if they bring their own adapters.
 *
 * <pre>
 * GossipModule
 *   AdapterSettingsModule   options -&gt; GrpcSettings, CryptoSettings
 *   GrpcModule              GrpcSettings -&gt; GrpcComm -&gt; TransportAdapter
 *   BouncyCastleModule      CryptoSettings -&gt; BcCrypto -&gt; CryptoAdapter
 *   PrometheusModule        adds a listener to GossipMetrics
 *   ServiceModule
 *     LifecycleModule       LazySingleton, NodeResources
 *     TransportPortsModule  TransportAdapter -&gt; Comm, TlsTrust
 *     CryptoPortsModule     CryptoAdapter -&gt; MessageCryptoService, SecurityAdvisor,
 *                           ChannelConfigurations
 *     NodePortsModule       all ports and their wrappers -&gt; NodePorts, LoopPorts
 *     NodeProvider          NodePorts, LoopPorts -&gt; GossipService
 * </pre>
 *
 * <p>An adapter is created on first use ({@code LazySingleton}), so a replaced adapter is never
 * created. The transport and the threads are added to {@code NodeResources}, which {@code
 * NodeProvider} closes with the node. {@code hearsay node} installs the public modules in this list
 * except for the two roots, and adds the peer.
 */
@NullMarked
package dev.hearsay.bootstrap.gossip;

import org.jspecify.annotations.NullMarked;
