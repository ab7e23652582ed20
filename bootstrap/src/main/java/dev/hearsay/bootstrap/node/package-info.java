// SPDX-License-Identifier: Apache-2.0

/**
 * The process that {@code hearsay node} runs. {@link dev.hearsay.bootstrap.node.NodeFactory}
 * chooses the Guice modules that the configuration specifies. {@link
 * dev.hearsay.bootstrap.node.NodeProcess} starts the node and its HTTP endpoints, and replaces the
 * node when its certificates are renewed.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.node;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
