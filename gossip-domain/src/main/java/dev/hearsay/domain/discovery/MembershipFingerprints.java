// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Fingerprint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The fingerprints (hashes) of the live membership, one per organization. An organization's
 * fingerprint covers the live members that both this node and a peer in that organization are
 * allowed to know about. If a membership request carries a matching fingerprint, the response can
 * omit the list of live members.
 *
 * <p>The set of members includes both this node and the peer. Fingerprints are cached until the set
 * of live members changes.
 */
final class MembershipFingerprints {

  private final DiscoveryContext node;
  private final MembershipTable table;
  private final Map<OrgId, Bytes> fingerprints = new HashMap<>();
  private long version;

  MembershipFingerprints(DiscoveryContext node, MembershipTable table) {
    this.node = node;
    this.table = table;
  }

  /** Returns the fingerprint to use with peers in the organization {@code remote}. */
  Bytes sharedWith(OrgId remote) {
    if (version != table.rosterVersion()) {
      fingerprints.clear();
      version = table.rosterVersion();
    }
    return fingerprints.computeIfAbsent(remote, this::compute);
  }

  private Bytes compute(OrgId remote) {
    List<PkiId> shared = new ArrayList<>(List.of(node.self().pkiId()));
    for (MemberEntry entry : table.alive()) {
      if (node.policy().isShared(remote, entry.org(), entry.hasExternalEndpoint())) {
        shared.add(entry.pkiId());
      }
    }
    return Fingerprint.of(shared);
  }
}
