// SPDX-License-Identifier: Apache-2.0

/**
 * The process that {@code hearsay node} runs. {@link dev.hearsay.bootstrap.node.NodeProcess} starts
 * the node, and each of the other classes has one supporting job.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.node;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
