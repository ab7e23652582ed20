// SPDX-License-Identifier: Apache-2.0

/** The client of the admin API, and {@code hearsay publish}, which sends test blocks through it. */
@InternalApi
@NullMarked
package dev.hearsay.cli.client;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
