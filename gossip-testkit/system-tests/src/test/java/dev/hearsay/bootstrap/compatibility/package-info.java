// SPDX-License-Identifier: Apache-2.0

/**
 * What programs, scripts and configurations of users rely on, recorded in files beside these tests:
 * what stands there must go on working.
 */
@NullMarked
package dev.hearsay.bootstrap.compatibility;

import org.jspecify.annotations.NullMarked;
