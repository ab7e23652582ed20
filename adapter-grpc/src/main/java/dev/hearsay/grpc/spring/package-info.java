// SPDX-License-Identifier: Apache-2.0
/**
 * Protects Spring applications from a side effect of this adapter's dependencies. Only Spring Boot
 * loads these classes.
 */
@InternalApi
@NullMarked
package dev.hearsay.grpc.spring;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
