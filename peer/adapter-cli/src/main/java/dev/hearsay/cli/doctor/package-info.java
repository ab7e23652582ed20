// SPDX-License-Identifier: Apache-2.0

/**
 * The diagnostic commands. {@code hearsay check} reads a configuration without starting a node.
 * {@code hearsay doctor} looks for problems in the configuration and tests the peers that the
 * configuration lists.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.doctor;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
