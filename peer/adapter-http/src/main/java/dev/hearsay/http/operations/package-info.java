// SPDX-License-Identifier: Apache-2.0

/**
 * The operations endpoint of a running node: health, version, log levels and metrics over HTTP,
 * with the paths and responses of a Fabric peer (settings §7).
 */
@InternalApi
@NullMarked
package dev.hearsay.http.operations;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
