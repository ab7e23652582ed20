// SPDX-License-Identifier: Apache-2.0

/** Contains the exception that an embedded node throws when its settings are invalid. */
@NullMarked
package dev.hearsay.bootstrap.settings;

import org.jspecify.annotations.NullMarked;
