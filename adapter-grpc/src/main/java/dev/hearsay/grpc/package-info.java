// SPDX-License-Identifier: Apache-2.0

/**
 * The production transport, which provides links to Fabric peers and other Hearsay nodes over gRPC
 * with mutual TLS. It carries envelopes and reports TLS certificate hashes, but does not verify
 * identities.
 *
 * <p>{@link dev.hearsay.grpc.GrpcComm} is the transport of one node. It is created from {@link
 * dev.hearsay.grpc.GrpcSettings} and {@link dev.hearsay.grpc.GrpcTransports}, which holds the
 * threads shared by all nodes in a process.
 *
 * <table>
 * <caption>Main classes by topic</caption>
 * <tr><td>Stream lifecycle, from accept or dial to close</td>
 * <td>{@code InboundLink}, {@code OutboundLink}, {@code GrpcLink}</td></tr>
 * <tr><td>Connecting and pinging; the limit on concurrent dials</td>
 * <td>{@code GrpcConnector}; {@code DialLimiter}</td></tr>
 * <tr><td>Fetching blocks from orderers; a single delivery</td>
 * <td>{@link dev.hearsay.grpc.GrpcOrdererClient}; {@code DeliverCall}</td></tr>
 * <tr><td>Host name resolution; the step at which connecting failed</td>
 * <td>{@code EndpointResolver}; {@code ConnectProgress}</td></tr>
 * <tr><td>The gossip service; its methods and encoding</td>
 * <td>{@link dev.hearsay.grpc.GossipGrpcService}; {@code GossipMethods}</td></tr>
 * <tr><td>The node's own server; its connection limits</td>
 * <td>{@code GrpcServer}; {@code ConnectionLimiter}</td></tr>
 * <tr><td>Message size limits</td>
 * <td>{@link dev.hearsay.grpc.GrpcLimits.Sizes}, enforced by gRPC and {@code FirstMessageLimit}
 * when receiving and by {@code GrpcLink} when sending</td></tr>
 * <tr><td>Flow control windows</td>
 * <td>{@code ReceiveWindowTuner}</td></tr>
 * <tr><td>TLS hashes that bind a gossip handshake to its connection</td>
 * <td>{@code TlsBinding}</td></tr>
 * <tr><td>TLS settings; TLS certificate verification</td>
 * <td>{@code TlsContexts}; {@code ReplaceableTrustManager}</td></tr>
 * <tr><td>TLS key formats and accepted certificates; TLS library selection</td>
 * <td>{@code dev.hearsay.pki}; {@code TlsLibrary}, {@code ServerTlsNegotiator}</td></tr>
 * <tr><td>Ordering of calls to the node's listener</td>
 * <td>{@code LinkEvents}, {@code GuardedListener}</td></tr>
 * </table>
 */
@NullMarked
package dev.hearsay.grpc;

import org.jspecify.annotations.NullMarked;
