// SPDX-License-Identifier: Apache-2.0

/**
 * An example of an alternative transport, which provides links over the JDK's TLS sockets. It does
 * not speak Fabric's protocol, so every node in the network must use it.
 *
 * <p>Start with {@link dev.hearsay.testkit.examples.tls.TlsComm}, which implements the transport
 * port. Each link is a {@code TlsLink} with its own connection, on which both sides send {@code
 * TlsFrame}s. Blocking code runs on virtual threads.
 */
@NullMarked
package dev.hearsay.testkit.examples.tls;

import org.jspecify.annotations.NullMarked;
