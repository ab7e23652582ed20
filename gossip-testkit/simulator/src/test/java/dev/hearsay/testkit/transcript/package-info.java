// SPDX-License-Identifier: Apache-2.0

/**
 * Checks the files in {@code docs/transcripts}. A {@link dev.hearsay.testkit.transcript.Transcript}
 * passes each command of a file to an {@link dev.hearsay.testkit.transcript.Interpreter}, and a
 * {@link dev.hearsay.testkit.transcript.Narrator} describes what the simulated nodes do.
 */
@NullMarked
package dev.hearsay.testkit.transcript;

import org.jspecify.annotations.NullMarked;
