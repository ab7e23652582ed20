// SPDX-License-Identifier: Apache-2.0

/**
 * Faults for in-memory links. Use {@link dev.hearsay.testkit.memory.MemoryNetwork#impose} to apply
 * a {@link dev.hearsay.testkit.memory.LinkCondition} to one direction between two nodes.
 *
 * <p>TCP hides lost, duplicated and corrupted packets, but these conditions do not. An envelope is
 * dropped, repeated or modified as if its sender had done it, because a node must cope with
 * anything that a peer might send.
 */
@NullMarked
package dev.hearsay.testkit.condition;

import org.jspecify.annotations.NullMarked;
