// SPDX-License-Identifier: Apache-2.0

/**
 * The events that a node reports to metrics, logs and live views. Each event includes its cause.
 */
@NullMarked
package dev.hearsay.domain.event;

import org.jspecify.annotations.NullMarked;
