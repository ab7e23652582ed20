// SPDX-License-Identifier: Apache-2.0

/**
 * Replay of a node's recording. {@link dev.hearsay.testkit.lab.replay.ReplayCommand} implements
 * {@code hearsay replay}.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.replay;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
