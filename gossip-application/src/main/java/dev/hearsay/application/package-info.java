// SPDX-License-Identifier: Apache-2.0

/**
 * The application layer around the domain: the {@code GossipService} API, the node that combines
 * the domain's components, and the loop that feeds the node one input at a time.
 */
@NullMarked
package dev.hearsay.application;

import org.jspecify.annotations.NullMarked;
