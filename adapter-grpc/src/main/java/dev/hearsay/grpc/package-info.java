// SPDX-License-Identifier: Apache-2.0

/**
 * The production transport: links to Fabric peers and to other Hearsay nodes over gRPC with mutual
 * TLS. It moves envelopes, and reports TLS certificate hashes; it does not verify identities.
 *
 * <p>{@link dev.hearsay.grpc.GrpcComm} is the transport of one node. It is created with {@link
 * dev.hearsay.grpc.GrpcSettings} and with {@link dev.hearsay.grpc.GrpcTransports}, the threads that
 * all nodes of a process share.
 *
 * <table>
 *   <caption>Where to find what</caption>
 *   <tr><td>a stream, from accept or dial to close</td>
 *       <td>{@code InboundLink}, {@code OutboundLink}, {@code GrpcLink}</td></tr>
 *   <tr><td>connecting and pinging; the number of concurrent dials</td>
 *       <td>{@code GrpcConnector}; {@code DialLimiter}</td></tr>
 *   <tr><td>blocks from orderers; a single delivery</td>
 *       <td>{@link dev.hearsay.grpc.GrpcOrdererClient}; {@code DeliverCall}</td></tr>
 *   <tr><td>the addresses of a host name; names that the JDK does not know</td>
 *       <td>{@code EndpointResolver}; {@code UnderscoreHostName}</td></tr>
 *   <tr><td>the service; its methods and encoding</td>
 *       <td>{@link dev.hearsay.grpc.GossipGrpcService}; {@code GossipMethods}</td></tr>
 *   <tr><td>the node's own server; the number of its connections</td>
 *       <td>{@code GrpcServer}; {@code ConnectionLimiter}</td></tr>
 *   <tr><td>limits of message sizes</td>
 *       <td>{@link dev.hearsay.grpc.GrpcLimits.Sizes}; received ones are enforced by gRPC and {@code
 *       FirstMessageLimit}, sent ones by {@code GrpcLink}</td></tr>
 *   <tr><td>how much a stream may receive before the node reads it</td>
 *       <td>{@code ReceiveWindowTuner}</td></tr>
 *   <tr><td>the TLS hashes that bind a gossip handshake to its connection</td>
 *       <td>{@code TlsBinding}</td></tr>
 *   <tr><td>TLS settings; verification of TLS certificates</td>
 *       <td>{@code TlsContexts}; {@code ReplaceableTrustManager}</td></tr>
 *   <tr><td>formats of TLS keys; the choice of the TLS library</td>
 *       <td>{@code TlsFileReader}; {@code TlsLibrary}, {@code ServerTlsNegotiator}</td></tr>
 *   <tr><td>order of the calls to the node's listener</td>
 *       <td>{@code LinkEvents}, {@code GuardedListener}</td></tr>
 * </table>
 */
@NullMarked
package dev.hearsay.grpc;

import org.jspecify.annotations.NullMarked;
