// SPDX-License-Identifier: Apache-2.0

/**
 * For programs that run a node within themselves: {@link dev.hearsay.bootstrap.embed.EmbeddedNode}
 * starts one with Fabric's defaults, without Guice.
 */
@NullMarked
package dev.hearsay.bootstrap.embed;

import org.jspecify.annotations.NullMarked;
