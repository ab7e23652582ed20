// SPDX-License-Identifier: Apache-2.0

/**
 * Real nodes in containers, for integration tests. {@link
 * dev.hearsay.testkit.containers.HearsayNetwork} starts nodes from several organizations on a
 * shared channel, and can block or slow down the connections between them. {@link
 * dev.hearsay.testkit.containers.HearsayContainer} is a single node, and {@link
 * dev.hearsay.testkit.containers.ApplicationContainer} runs your own application as a member.
 */
@NullMarked
package dev.hearsay.testkit.containers;

import org.jspecify.annotations.NullMarked;
