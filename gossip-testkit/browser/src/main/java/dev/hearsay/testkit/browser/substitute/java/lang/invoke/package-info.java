// SPDX-License-Identifier: Apache-2.0
/** Substitutes for the parts of {@code java.lang.invoke} that TeaVM does not provide. */
@NullMarked
package dev.hearsay.testkit.browser.substitute.java.lang.invoke;

import org.jspecify.annotations.NullMarked;
