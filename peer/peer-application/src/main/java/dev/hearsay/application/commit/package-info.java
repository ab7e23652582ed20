// SPDX-License-Identifier: Apache-2.0

/**
 * The commit use case: blocks arrive in order, their configurations take effect, and they are
 * stored.
 *
 * <ul>
 *   <li>{@link dev.hearsay.application.commit.Committer} decides which blocks enter the ledger of
 *       one channel.
 *   <li>{@link dev.hearsay.application.commit.ChannelLifecycle} starts, suspends and stops
 *       everything that works for one channel. Neither class has a thread of its own, so the
 *       simulator runs both unchanged.
 *   <li>{@link dev.hearsay.application.commit.ChannelManager} holds the channels of a real process.
 *   <li>{@link dev.hearsay.application.commit.CommitPorts} lists the adapters that they need.
 * </ul>
 */
@NullMarked
package dev.hearsay.application.commit;

import org.jspecify.annotations.NullMarked;
