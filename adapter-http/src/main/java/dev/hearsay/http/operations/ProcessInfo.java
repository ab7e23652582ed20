// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

import org.jspecify.annotations.Nullable;

/**
 * What the HTTP endpoints show of the process, whichever node it runs.
 *
 * @param version the version of Hearsay
 * @param logLevels null if the logging backend does not support changing them
 */
public record ProcessInfo(ProgramVersion version, @Nullable LogLevels logLevels) {}
