// SPDX-License-Identifier: Apache-2.0

/** The exception with which an embedded node rejects its settings. */
@NullMarked
package dev.hearsay.bootstrap.settings;

import org.jspecify.annotations.NullMarked;
