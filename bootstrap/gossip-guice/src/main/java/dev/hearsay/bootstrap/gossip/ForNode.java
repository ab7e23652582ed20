// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import com.google.inject.BindingAnnotation;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Qualifies the bindings that only the node takes. For an adapter, it is the one instance that all
 * of the adapter's ports come from, even if the application binds the adapter without a scope.
 */
@Target({METHOD, PARAMETER})
@Retention(RUNTIME)
@BindingAnnotation
@interface ForNode {}
