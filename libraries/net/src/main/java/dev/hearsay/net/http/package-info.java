// SPDX-License-Identifier: Apache-2.0

/** HTTP on the JDK, for the adapters that serve or call a node's HTTP endpoints. */
@InternalApi
@NullMarked
package dev.hearsay.net.http;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
