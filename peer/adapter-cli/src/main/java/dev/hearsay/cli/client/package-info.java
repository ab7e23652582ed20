// SPDX-License-Identifier: Apache-2.0

/**
 * The admin API client and the {@code hearsay publish} command. The command uses the client to send
 * test blocks.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.client;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
