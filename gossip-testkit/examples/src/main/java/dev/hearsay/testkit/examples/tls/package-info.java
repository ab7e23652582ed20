// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code tls-socket} transport, a thin wrapper around {@link dev.hearsay.socket.TcpTransport}.
 * To write a transport, start with {@link dev.hearsay.socket.StreamTransport} instead.
 */
@NullMarked
package dev.hearsay.testkit.examples.tls;

import org.jspecify.annotations.NullMarked;
