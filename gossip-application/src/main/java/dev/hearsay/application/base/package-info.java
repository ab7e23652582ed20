// SPDX-License-Identifier: Apache-2.0

/** Small types that the use cases and the adapters around them share. */
@NullMarked
package dev.hearsay.application.base;

import org.jspecify.annotations.NullMarked;
