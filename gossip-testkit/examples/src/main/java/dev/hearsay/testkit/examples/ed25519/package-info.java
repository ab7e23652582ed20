// SPDX-License-Identifier: Apache-2.0

/**
 * An example of an alternative crypto adapter, which implements Ed25519 identities and signatures
 * using only the JDK's cryptography. Start with {@link
 * dev.hearsay.testkit.examples.ed25519.Ed25519Crypto}, which implements all three crypto ports.
 *
 * <p>Its rules are simpler than the rules of Fabric's membership service providers (MSPs):
 *
 * <ul>
 *   <li>Its members are the holders of Ed25519 certificates that a root CA has issued and not
 *       revoked. Intermediate CAs and CAs with name constraints have no members.
 *   <li>Roles come from the administrators and NodeOUs in the channel configuration. Policies that
 *       require any other organizational unit are never satisfied.
 *   <li>Block signatures must contain the orderer's identity, which rules out BFT channels.
 * </ul>
 *
 * <p>The adapter reads the files that {@code hearsay crypto generate --algorithm ed25519} writes.
 * Identities, organizations and blocks use Fabric's formats, which {@link
 * dev.hearsay.testkit.examples.ed25519.Fields} parses.
 */
@NullMarked
package dev.hearsay.testkit.examples.ed25519;

import org.jspecify.annotations.NullMarked;
