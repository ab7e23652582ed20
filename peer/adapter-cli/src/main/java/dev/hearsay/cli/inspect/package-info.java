// SPDX-License-Identifier: Apache-2.0

/**
 * Commands that show the state of a running node, which they read from its admin API. Most of them
 * extend {@link dev.hearsay.cli.inspect.StateCommand}.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.inspect;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
