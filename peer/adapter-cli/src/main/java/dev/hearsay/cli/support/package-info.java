// SPDX-License-Identifier: Apache-2.0

/**
 * Support code shared by all commands: exit codes, error messages, output and shutdown on a signal.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.support;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
