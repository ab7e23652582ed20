// SPDX-License-Identifier: Apache-2.0

/**
 * Channel configurations in Fabric's format.
 *
 * <p>{@link dev.hearsay.wire.config.ConfigBlocks} reads a configuration block into the domain's
 * {@link dev.hearsay.domain.config.ChannelConfig} and performs the same checks as a Fabric peer.
 * {@link dev.hearsay.wire.config.FabricBlockFormat} makes that reader available to the commit use
 * case through a port. {@link dev.hearsay.wire.config.GenesisBlocks} creates the first block of a
 * new channel, and {@link dev.hearsay.wire.config.ConfigUpdates} creates later configurations.
 */
@NullMarked
package dev.hearsay.wire.config;

import org.jspecify.annotations.NullMarked;
