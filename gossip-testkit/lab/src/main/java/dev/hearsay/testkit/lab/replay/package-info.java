// SPDX-License-Identifier: Apache-2.0

/**
 * A node's recording gone through again: {@link dev.hearsay.testkit.lab.replay.ReplayCommand} is
 * {@code hearsay replay}.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.replay;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
