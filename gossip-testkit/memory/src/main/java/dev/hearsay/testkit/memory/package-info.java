// SPDX-License-Identifier: Apache-2.0

/**
 * A transport without sockets, made of in-memory links between nodes in one process.
 *
 * <p>{@link dev.hearsay.testkit.memory.MemoryNetwork} connects the nodes and injects faults. {@link
 * dev.hearsay.testkit.memory.MemoryComm} is one node's transport. {@link
 * dev.hearsay.testkit.memory.Delivery} decides when data arrives, either immediately or in virtual
 * time. Link faults implement {@link dev.hearsay.testkit.memory.LinkCondition}, and the built-in
 * ones are in {@code dev.hearsay.testkit.condition}.
 */
@NullMarked
package dev.hearsay.testkit.memory;

import org.jspecify.annotations.NullMarked;
