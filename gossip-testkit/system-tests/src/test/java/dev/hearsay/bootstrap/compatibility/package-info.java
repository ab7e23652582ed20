// SPDX-License-Identifier: Apache-2.0

/**
 * Tests of what users rely on across releases: stored data, the public types, and the lists of
 * options, configuration keys, metrics and JSON keys in this package's resources.
 */
@NullMarked
package dev.hearsay.bootstrap.compatibility;

import org.jspecify.annotations.NullMarked;
