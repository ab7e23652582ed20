// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import com.google.inject.BindingAnnotation;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Qualifies the instance of an adapter that the node uses. All of an adapter's ports must come from
 * one instance, even if the application binds the adapter without a scope.
 */
@Target({METHOD, PARAMETER})
@Retention(RUNTIME)
@BindingAnnotation
@interface ForNode {}
