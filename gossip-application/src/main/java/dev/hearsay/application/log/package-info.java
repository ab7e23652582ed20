// SPDX-License-Identifier: Apache-2.0

/**
 * Logging. {@link dev.hearsay.application.log.EventLog} turns a node's events into log lines for
 * its operator, and {@link dev.hearsay.application.log.RepeatFilter} limits how many lines a peer
 * can cause.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.log;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
