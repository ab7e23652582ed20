// SPDX-License-Identifier: Apache-2.0

/**
 * {@code hearsay check} reads a configuration without starting a node. {@code hearsay doctor} looks
 * for mistakes in it and at the peers that it names.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.doctor;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
