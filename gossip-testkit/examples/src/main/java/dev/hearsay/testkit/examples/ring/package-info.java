// SPDX-License-Identifier: Apache-2.0

/**
 * An example of an alternative push strategy, in which each node sends blocks to the next node in a
 * ring. Start with {@link dev.hearsay.testkit.examples.ring.Ring}, and try it with {@code hearsay
 * simulate --strategy ring}.
 */
@NullMarked
package dev.hearsay.testkit.examples.ring;

import org.jspecify.annotations.NullMarked;
