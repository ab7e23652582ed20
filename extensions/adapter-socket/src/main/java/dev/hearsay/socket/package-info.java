// SPDX-License-Identifier: Apache-2.0

/**
 * Transports over byte streams. They do not speak Fabric's gRPC protocol, so every node in a
 * network must use the same transport.
 *
 * <p>A {@link dev.hearsay.socket.StreamTransport} only listens and dials; {@link
 * dev.hearsay.socket.TcpTransport} is an example. {@link dev.hearsay.socket.StreamComm} turns it
 * into an adapter for the {@link dev.hearsay.domain.port.Comm} port.
 *
 * <table>
 * <caption>Main classes by topic</caption>
 * <tr><td>Accepting connections; connection limits</td><td>{@code Acceptor}</td></tr>
 * <tr><td>The threads and timeouts of a connection</td><td>{@code Session}</td></tr>
 * <tr><td>Mutual TLS inside the stream</td><td>{@code StreamTls}</td></tr>
 * <tr><td>The wire format; size limits</td><td>{@code Frame}, {@code FrameStream}</td></tr>
 * <tr><td>The lifecycle of a link; the order of events</td><td>{@code StreamLink}</td></tr>
 * <tr><td>Flow control</td><td>{@code Outbox}, {@code Inbox}</td></tr>
 * </table>
 */
@NullMarked
package dev.hearsay.socket;

import org.jspecify.annotations.NullMarked;
