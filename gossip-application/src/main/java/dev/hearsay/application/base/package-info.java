// SPDX-License-Identifier: Apache-2.0

/** Small types shared by the use cases and the adapters. */
@NullMarked
package dev.hearsay.application.base;

import org.jspecify.annotations.NullMarked;
