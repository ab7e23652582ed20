// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay node} command. The command does not know how a node is configured or wired. It
 * leaves that to a {@link dev.hearsay.cli.node.NodeLauncher}, which the {@code bootstrap} module
 * passes in.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.node;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
