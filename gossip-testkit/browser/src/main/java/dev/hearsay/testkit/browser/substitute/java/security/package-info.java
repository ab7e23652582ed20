// SPDX-License-Identifier: Apache-2.0
/** Substitutes for the parts of {@code java.security} that TeaVM does not provide. */
@NullMarked
package dev.hearsay.testkit.browser.substitute.java.security;

import org.jspecify.annotations.NullMarked;
