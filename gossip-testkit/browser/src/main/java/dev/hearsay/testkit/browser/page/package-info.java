// SPDX-License-Identifier: Apache-2.0
/** Bundles a web page into a single file. */
@NullMarked
package dev.hearsay.testkit.browser.page;

import org.jspecify.annotations.NullMarked;
