// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.admin;

/**
 * The settings of the admin API.
 *
 * @param address the address on which the API is served
 * @param security the TLS settings
 * @param isPublic whether the node's state is exposed to other machines without TLS
 */
public record AdminSettings(HttpAddress address, HttpSecurity security, boolean isPublic) {
  /**
   * The default port. Unless another address is configured, the API listens on this port on the
   * loopback interface.
   */
  public static final int DEFAULT_PORT = 9444;
}
