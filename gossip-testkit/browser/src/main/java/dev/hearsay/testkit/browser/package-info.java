// SPDX-License-Identifier: Apache-2.0
/** The API that a web page uses to control the nodes running in it. */
@NullMarked
package dev.hearsay.testkit.browser;

import org.jspecify.annotations.NullMarked;
