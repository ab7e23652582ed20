// SPDX-License-Identifier: Apache-2.0

/**
 * Message batching. {@link dev.hearsay.domain.emitter.BatchingEmitter} collects messages and emits
 * them in batches.
 */
@NullMarked
package dev.hearsay.domain.emitter;

import org.jspecify.annotations.NullMarked;
