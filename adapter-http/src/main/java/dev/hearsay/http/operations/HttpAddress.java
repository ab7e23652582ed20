// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

import dev.hearsay.application.base.ListenAddress;

/** Whether and where an HTTP server listens. */
public sealed interface HttpAddress {
  /** There is none. */
  record Off() implements HttpAddress {}

  /**
   * It listens on an address.
   *
   * @param listen the address
   * @param key the key that configures it, for error messages
   */
  record On(ListenAddress listen, String key) implements HttpAddress {}

  /**
   * It listens on an address if that is free, since nobody has configured it.
   *
   * @param listen the address
   * @param key the key that would configure another one
   */
  record Default(ListenAddress listen, String key) implements HttpAddress {}
}
