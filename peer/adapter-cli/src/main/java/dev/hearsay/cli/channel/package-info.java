// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay channel} command group, and the commands that have a running node join and
 * leave channels.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.channel;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
