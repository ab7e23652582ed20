// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a package, type or member that is public only so that other parts of Hearsay can use it. It
 * may change, move or disappear in any release. Everything else that is public is API, and keeps
 * working.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PACKAGE, ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface InternalApi {}
