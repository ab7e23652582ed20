// SPDX-License-Identifier: Apache-2.0

/**
 * Commands that show the state of a running node, which they read from its admin interface: {@link
 * dev.hearsay.cli.inspect.StateCommand} is what they have in common.
 */
@NullMarked
package dev.hearsay.cli.inspect;

import org.jspecify.annotations.NullMarked;
