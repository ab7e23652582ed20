// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.admin;

import dev.hearsay.http.operations.HttpAddress;
import dev.hearsay.http.operations.HttpSecurity;

/**
 * The admin interface.
 *
 * @param address where it is served
 * @param security whether with TLS
 * @param isPublic whether it shows the state of the node to other machines without TLS
 */
public record AdminSettings(HttpAddress address, HttpSecurity security, boolean isPublic) {
  /** Used on the loopback interface unless another address is configured. */
  public static final int DEFAULT_PORT = 9444;
}
