// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import com.google.inject.ScopeAnnotation;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * A singleton that is created on first use. In {@code Stage.PRODUCTION}, Guice creates every
 * ordinary singleton immediately, so even a replaced adapter would read its keys and start threads.
 */
@Target({TYPE, METHOD})
@Retention(RUNTIME)
@ScopeAnnotation
@interface LazySingleton {}
