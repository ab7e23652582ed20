// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.admin.HttpSecurity;

/**
 * The settings of the server for monitoring and log levels.
 *
 * @param address whether and where the server listens
 * @param metrics whether the server exposes metrics
 * @param security the TLS settings
 */
public record OperationsSettings(HttpAddress address, boolean metrics, HttpSecurity security) {}
