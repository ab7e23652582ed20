// SPDX-License-Identifier: Apache-2.0

/** Hash functions and the exception that reports invalid crypto settings. */
@NullMarked
package dev.hearsay.crypto.base;

import org.jspecify.annotations.NullMarked;
