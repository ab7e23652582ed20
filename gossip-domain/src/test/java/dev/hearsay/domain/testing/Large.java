// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that takes a second or more. Every build runs it, but mutation testing does not,
 * because the test would run again for hundreds of mutants.
 */
@Tag("large")
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Large {}
