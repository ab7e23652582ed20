// SPDX-License-Identifier: Apache-2.0

/** Small helpers for files and resources. */
@NullMarked
package dev.hearsay.bootstrap.base;

import org.jspecify.annotations.NullMarked;
