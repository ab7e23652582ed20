// SPDX-License-Identifier: Apache-2.0

/**
 * Authenticated connections between peers, over any transport.
 *
 * <p>{@link dev.hearsay.domain.connection.Connections} is the entry point. Other packages address
 * peers, never links. It reports to a {@link dev.hearsay.domain.connection.ConnectionListener},
 * uses the ports in {@link dev.hearsay.domain.connection.ConnectionPorts}, and is limited by {@link
 * dev.hearsay.domain.connection.ConnectionSettings}.
 *
 * <pre>
 * message out:  Connections -> MessageSender -> EnvelopeFilter -> SendQueues -> Comm
 *                                  |  no link
 *                                  v
 *                                Dialer -> DialQueue -> Comm
 *
 * message in:   Comm -> Connections -> MessageReceiver -> ConnectionListener
 *                            |  first message on a link
 *                            v
 *                        Handshakes -> LinkOpener or LinkCloser
 *
 * link:  Dialling -> AwaitingHandshake -> VerifyingHandshake -> HandshakeDecided -> Open -> Closing
 * </pre>
 *
 * <p>An inbound link starts with {@code AwaitingHandshake}. {@code HandshakeDecided} is skipped if
 * this node's own handshake is sent already, which is the normal case.
 */
@NullMarked
package dev.hearsay.domain.connection;

import org.jspecify.annotations.NullMarked;
