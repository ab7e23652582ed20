// SPDX-License-Identifier: Apache-2.0
/** Substitutes for the parts of {@code java.time} that TeaVM does not provide. */
@NullMarked
package dev.hearsay.testkit.browser.substitute.java.time;

import org.jspecify.annotations.NullMarked;
