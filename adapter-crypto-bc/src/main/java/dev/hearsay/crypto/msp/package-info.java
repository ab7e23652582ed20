// SPDX-License-Identifier: Apache-2.0

/**
 * Organizations and their members, following the rules of Fabric's membership service provider
 * (MSP).
 *
 * <ul>
 *   <li>{@link dev.hearsay.crypto.msp.Msp} validates the identities of one organization. It uses
 *       {@code MspAuthorities} for certificate chains and revocation, and {@code
 *       OrganizationalUnitRules} for roles.
 *   <li>{@link dev.hearsay.crypto.msp.MspConfiguration} is read from a directory by {@link
 *       dev.hearsay.crypto.msp.MspFolder}, or from a channel configuration by {@link
 *       dev.hearsay.crypto.msp.MspConfigCodec}.
 *   <li>{@link dev.hearsay.crypto.msp.ParsedIdentity} is an identity before validation, {@link
 *       dev.hearsay.crypto.msp.Member} is a validated identity, and {@link
 *       dev.hearsay.crypto.msp.SigningIdentity} is the node's own identity.
 * </ul>
 */
@NullMarked
package dev.hearsay.crypto.msp;

import org.jspecify.annotations.NullMarked;
