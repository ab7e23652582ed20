// SPDX-License-Identifier: Apache-2.0

/**
 * The commit use case: blocks arrive in order, their configurations take effect, and they are
 * stored.
 *
 * <ul>
 *   <li>{@link dev.hearsay.application.commit.Committer} validates and commits the blocks of one
 *       channel. It has no thread and never waits for the node, so the simulator runs it unchanged.
 *   <li>{@link dev.hearsay.application.commit.ChannelManager} joins a running node to its channels,
 *       feeds each committer from a dedicated thread, and resumes a channel that stalled on a full
 *       disk.
 *   <li>{@link dev.hearsay.application.commit.CommitPorts} lists the adapters that they need.
 * </ul>
 */
@NullMarked
package dev.hearsay.application.commit;

import org.jspecify.annotations.NullMarked;
