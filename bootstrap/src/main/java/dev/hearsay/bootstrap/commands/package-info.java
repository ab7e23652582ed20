// SPDX-License-Identifier: Apache-2.0

/** Implements the interfaces that the CLI commands declare, by calling the other adapters. */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.commands;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
