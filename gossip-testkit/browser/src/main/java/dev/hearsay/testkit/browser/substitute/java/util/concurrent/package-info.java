// SPDX-License-Identifier: Apache-2.0
/** Substitutes for the parts of {@code java.util.concurrent} that TeaVM does not provide. */
@NullMarked
package dev.hearsay.testkit.browser.substitute.java.util.concurrent;

import org.jspecify.annotations.NullMarked;
