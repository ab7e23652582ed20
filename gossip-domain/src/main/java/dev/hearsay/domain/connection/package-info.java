// SPDX-License-Identifier: Apache-2.0

/**
 * Authenticated connections between peers, over any transport.
 *
 * <p>{@link dev.hearsay.domain.connection.Connections} is the entry point. It reports to a {@link
 * dev.hearsay.domain.connection.ConnectionListener}, uses the ports in {@link
 * dev.hearsay.domain.connection.ConnectionPorts}, and takes its limits from {@link
 * dev.hearsay.domain.connection.ConnectionSettings}. Other packages address peers, never links.
 *
 * <pre>
 * message out:  Connections -> MessageSender -> EnvelopeFilter -> SendQueues -> Comm
 *                                  |  no link
 *                                  v
 *                                Dialer -> DialQueue -> Comm
 *
 * message in:   Comm -> Connections -> ConnectionListener
 *                            |  first message on a link
 *                            v
 *                        Handshakes -> LinkOpener or LinkCloser
 *
 * link:  Dialing -> AwaitingHandshake -> VerifyingHandshake -> HandshakeDecided -> Open -> Closing
 * </pre>
 *
 * <p>An inbound link starts in {@code AwaitingHandshake}. {@code HandshakeDecided} is skipped if
 * this node's handshake has already been sent, which is usually the case.
 */
@NullMarked
package dev.hearsay.domain.connection;

import org.jspecify.annotations.NullMarked;
