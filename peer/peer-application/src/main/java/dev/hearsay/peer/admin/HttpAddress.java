// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.admin;

import dev.hearsay.application.base.ListenAddress;

/** The setting for whether and where an HTTP server listens. */
public sealed interface HttpAddress {
  /** The server is disabled. */
  record Off() implements HttpAddress {}

  /**
   * The server listens on the given address.
   *
   * @param listen the address
   * @param key the configuration key of the address, for error messages
   */
  record On(ListenAddress listen, String key) implements HttpAddress {}

  /**
   * No address is configured, so the server listens on a default address if that address is free.
   *
   * @param listen the default address
   * @param key the configuration key that would override the address
   */
  record Default(ListenAddress listen, String key) implements HttpAddress {}
}
