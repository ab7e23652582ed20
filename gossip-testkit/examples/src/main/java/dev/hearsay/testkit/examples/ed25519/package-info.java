// SPDX-License-Identifier: Apache-2.0

/**
 * An example of another crypto adapter: identities and signatures with Ed25519 keys and nothing but
 * the JDK. Begin with {@link dev.hearsay.testkit.examples.ed25519.Ed25519Crypto}, which implements
 * all three crypto ports.
 *
 * <p>The rules are simpler than those of Fabric's membership service providers (MSPs):
 *
 * <ul>
 *   <li>An organization has root certificates with Ed25519 keys and revocation lists, but no
 *       intermediate certificates.
 *   <li>Its members are the holders of certificates that a root issued and did not revoke.
 *   <li>Roles come from the channel's configuration: its listed administrators and its NodeOUs.
 *       Policies that require any other organizational unit are never satisfied.
 * </ul>
 *
 * <p>The files are those that {@code hearsay crypto generate --algorithm ed25519} writes.
 * Identities, organizations and blocks have Fabric's formats, which {@link
 * dev.hearsay.testkit.examples.ed25519.Fields} reads.
 */
@NullMarked
package dev.hearsay.testkit.examples.ed25519;

import org.jspecify.annotations.NullMarked;
