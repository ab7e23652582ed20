// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import java.util.function.IntSupplier;

/**
 * A node's transport, which has not been started yet.
 *
 * @param comm the transport that provides the node's links
 * @param trust the interface that receives the TLS CA certificates of the node's channels
 * @param port a supplier of the network port that the transport listens on; called after the
 *     transport has started
 */
public record TransportAdapter(Comm comm, TlsTrust trust, IntSupplier port) {

  /** Creates an adapter for a transport that manages its own trusted TLS CAs. */
  public static <T extends Comm & TlsTrust> TransportAdapter of(T transport, IntSupplier port) {
    return new TransportAdapter(transport, transport, port);
  }

  /** Creates an adapter for a transport that does not use certificates. */
  public static TransportAdapter withoutTls(Comm comm, IntSupplier port) {
    return new TransportAdapter(comm, TlsTrust.NONE, port);
  }
}
