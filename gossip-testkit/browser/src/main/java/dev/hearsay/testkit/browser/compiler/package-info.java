// SPDX-License-Identifier: Apache-2.0
/**
 * Compiles nodes to JavaScript, with substitutes for the JDK APIs that the TeaVM compiler does not
 * provide.
 */
@NullMarked
package dev.hearsay.testkit.browser.compiler;

import org.jspecify.annotations.NullMarked;
