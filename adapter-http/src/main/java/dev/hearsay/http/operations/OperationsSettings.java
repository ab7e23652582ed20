// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

/**
 * The server for monitoring and log levels.
 *
 * @param address whether and where it listens
 * @param metrics whether it serves metrics
 * @param security whether it uses TLS
 */
public record OperationsSettings(HttpAddress address, boolean metrics, HttpSecurity security) {}
