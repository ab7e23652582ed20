// SPDX-License-Identifier: Apache-2.0

/**
 * The channels of a peer. {@link dev.hearsay.peer.channel.ChannelLifecycle} starts, suspends and
 * stops everything that works for one channel. It has no thread of its own, so the simulator runs
 * it unchanged. {@link dev.hearsay.peer.channel.ChannelManager} holds the channels of a real
 * process.
 */
@NullMarked
package dev.hearsay.peer.channel;

import org.jspecify.annotations.NullMarked;
