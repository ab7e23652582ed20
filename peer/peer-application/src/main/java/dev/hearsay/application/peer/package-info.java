// SPDX-License-Identifier: Apache-2.0

/** Small types shared by the peer's use cases and adapters. */
@InternalApi
@NullMarked
package dev.hearsay.application.peer;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
