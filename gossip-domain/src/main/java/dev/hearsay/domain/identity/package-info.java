// SPDX-License-Identifier: Apache-2.0

/**
 * Peer identities: which ones are known, how long they are kept, and how peers exchange them.
 *
 * <p>{@link dev.hearsay.domain.identity.IdentityMapper} looks up the identity for a PKI-ID. {@link
 * dev.hearsay.domain.identity.CertStore} uses a {@link dev.hearsay.domain.pull.PullEngine} to
 * exchange signed identity messages with other peers. When an identity is removed, the {@link
 * dev.hearsay.domain.identity.IdentityListener} tells the other components to forget the peer.
 *
 * <p>Departures from Fabric:
 *
 * <ul>
 *   <li>Unknown identities, and identities of departed members: {@code
 *       docs/differences.md#membership}
 *   <li>Fingerprints in hellos: {@code docs/protocol/extensions.md#fingerprints}
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.identity;

import org.jspecify.annotations.NullMarked;
