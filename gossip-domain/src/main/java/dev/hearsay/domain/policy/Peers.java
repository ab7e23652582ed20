// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.policy;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import java.util.List;

/**
 * The set of signers returned by a crypto adapter that supports organizations but not roles or
 * organizational units. Every signer is treated as a peer.
 *
 * @param peers the distinct signers, in signing order
 */
public record Peers(List<Peer> peers) implements Signers {

  /** A signer. */
  public record Peer(OrgId org, PeerIdentity identity) {}

  /** Makes an unmodifiable copy of the list of peers. */
  public Peers {
    peers = List.copyOf(peers);
  }

  /** Returns an instance with a single signer. */
  public static Peers one(OrgId org, PeerIdentity identity) {
    return new Peers(List.of(new Peer(org, identity)));
  }

  @Override
  public int count() {
    return peers.size();
  }

  @Override
  public boolean fits(int signer, Principal.OfMember principal) {
    Peer peer = peers.get(signer);
    return switch (principal) {
      case Principal.InRole(OrgId org, Principal.Role role) ->
          peer.org().equals(org) && (role == Principal.Role.MEMBER || role == Principal.Role.PEER);
      case Principal.Exactly(PeerIdentity identity) -> peer.identity().equals(identity);
      case Principal.InUnit unit -> false;
    };
  }
}
