// SPDX-License-Identifier: Apache-2.0

/**
 * How a node starts once its adapters are chosen, be it in {@code hearsay node} or within another
 * program: {@link dev.hearsay.bootstrap.start.NodeStartup}.
 */
@NullMarked
package dev.hearsay.bootstrap.start;

import org.jspecify.annotations.NullMarked;
