// SPDX-License-Identifier: Apache-2.0

/**
 * Files from which channels are created and joined: {@link
 * dev.hearsay.bootstrap.channel.ChannelCreateCommand} creates a genesis block from the {@link
 * dev.hearsay.bootstrap.channel.OrganizationFiles} of its members, and a node joins from a {@link
 * dev.hearsay.ledger.ChannelFile}.
 */
@NullMarked
package dev.hearsay.bootstrap.channel;

import org.jspecify.annotations.NullMarked;
