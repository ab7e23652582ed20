// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

import org.jspecify.annotations.Nullable;

/**
 * The process-level information that the HTTP endpoints expose, independent of the current node.
 *
 * @param version the version of Hearsay
 * @param logLevels the log levels, or null if the logging backend does not support changing them
 */
public record ProcessInfo(ProgramVersion version, @Nullable LogLevels logLevels) {}
