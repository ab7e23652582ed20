// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay node} command. It does not know how a node is configured or wired; instead,
 * the {@code bootstrap} module passes in a {@link dev.hearsay.cli.node.NodeLauncher}.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.node;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
