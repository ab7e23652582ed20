// SPDX-License-Identifier: Apache-2.0

/**
 * An example of an alternative crypto adapter, which implements Ed25519 identities and signatures
 * using only the JDK. Start with {@link dev.hearsay.testkit.examples.ed25519.Ed25519Crypto}, which
 * implements all three crypto ports.
 *
 * <p>Its rules are simpler than the rules of Fabric's membership service providers (MSPs):
 *
 * <ul>
 *   <li>An organization has Ed25519 root certificates and CRLs, but no intermediate certificates.
 *   <li>Its members are the holders of certificates that a root has issued and not revoked.
 *   <li>Roles come from the administrators and NodeOUs in the channel configuration. Policies that
 *       require any other organizational unit are never satisfied.
 * </ul>
 *
 * <p>The adapter reads the files that {@code hearsay crypto generate --algorithm ed25519} writes.
 * Identities, organizations and blocks use Fabric's formats, which {@link
 * dev.hearsay.testkit.examples.ed25519.Fields} parses.
 */
@NullMarked
package dev.hearsay.testkit.examples.ed25519;

import org.jspecify.annotations.NullMarked;
