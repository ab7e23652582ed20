// SPDX-License-Identifier: Apache-2.0

/**
 * The logging setup of the CLI: where log lines go and which levels are enabled. Applications that
 * embed a node configure their own logging.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.log;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
