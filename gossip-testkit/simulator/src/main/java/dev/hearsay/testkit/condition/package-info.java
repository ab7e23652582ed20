// SPDX-License-Identifier: Apache-2.0

/**
 * Faults for in-memory links. Use {@link dev.hearsay.testkit.memory.MemoryNetwork#impose} to apply
 * a {@link dev.hearsay.testkit.memory.LinkCondition} to one direction between two nodes.
 *
 * <p>TCP hides packet loss, duplication and corruption from the application, but these conditions
 * deliberately expose such faults. To the receiver, it looks as if the sender itself had dropped,
 * repeated or modified an envelope. A node must cope with this, because a peer might send anything.
 */
@NullMarked
package dev.hearsay.testkit.condition;

import org.jspecify.annotations.NullMarked;
