// SPDX-License-Identifier: Apache-2.0

/**
 * Commands that show the state of a running node, which they read from its admin interface: {@link
 * dev.hearsay.cli.inspect.StateCommand} is what they have in common.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.inspect;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
