// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;

/**
 * An open link from an adversary to a node whose handshake the adversary has received.
 *
 * @param link the link
 * @param peer the node's PKI-ID
 * @param org the node's organization
 */
public record PeerLink(LinkId link, PkiId peer, OrgId org) {}
