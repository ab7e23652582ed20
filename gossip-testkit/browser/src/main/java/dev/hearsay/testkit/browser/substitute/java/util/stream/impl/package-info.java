// SPDX-License-Identifier: Apache-2.0
/** Substitutes for the parts of {@code java.util.stream.impl} that TeaVM does not provide. */
@NullMarked
package dev.hearsay.testkit.browser.substitute.java.util.stream.impl;

import org.jspecify.annotations.NullMarked;
