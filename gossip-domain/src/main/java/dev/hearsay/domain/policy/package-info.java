// SPDX-License-Identifier: Apache-2.0

/**
 * Signature policies, organized as in Fabric's configuration: a tree of groups, each with named
 * policies.
 *
 * <p>A {@link Policy} is satisfied either by signatures or by the policies of the direct subgroups.
 * Whether a signer matches a {@link Principal} depends on certificates, so that decision is
 * delegated to {@link Signers}.
 */
@NullMarked
package dev.hearsay.domain.policy;

import org.jspecify.annotations.NullMarked;
