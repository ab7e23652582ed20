// SPDX-License-Identifier: Apache-2.0

/** The client of the admin API, and {@code hearsay publish}, which sends test blocks through it. */
@NullMarked
package dev.hearsay.cli.client;

import org.jspecify.annotations.NullMarked;
