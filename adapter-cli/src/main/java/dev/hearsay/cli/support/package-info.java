// SPDX-License-Identifier: Apache-2.0

/** What all commands share: exit codes, error messages, output, and shutdown on a signal. */
@NullMarked
package dev.hearsay.cli.support;

import org.jspecify.annotations.NullMarked;
