// SPDX-License-Identifier: Apache-2.0

/**
 * The API for running a node inside an application. {@link
 * dev.hearsay.bootstrap.embed.EmbeddedNode} starts a node with Fabric's defaults, without Guice.
 */
@NullMarked
package dev.hearsay.bootstrap.embed;

import org.jspecify.annotations.NullMarked;
