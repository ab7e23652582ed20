// SPDX-License-Identifier: Apache-2.0

/**
 * Support for Fabric blocks. {@link dev.hearsay.crypto.block.FabricBlockVerifier} verifies blocks,
 * {@link dev.hearsay.crypto.block.BlockMaker} creates them when there is no ordering service, and
 * {@link dev.hearsay.crypto.block.ConfigUpdateMaker} signs configuration updates.
 */
@NullMarked
package dev.hearsay.crypto.block;

import org.jspecify.annotations.NullMarked;
