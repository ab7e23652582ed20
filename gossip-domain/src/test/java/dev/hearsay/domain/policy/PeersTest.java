// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.policy;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.Principal.Exactly;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.InUnit;
import dev.hearsay.domain.policy.Principal.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeersTest {

  private static final PeerIdentity ANN = new PeerIdentity(Bytes.utf8("ann"));
  private static final PeerIdentity BOB = new PeerIdentity(Bytes.utf8("bob"));

  private final Peers ann = Peers.one(ORG1, ANN);

  @Test
  void signerIsAMemberAndAPeerOfItsOrganization() {
    assertThat(Role.values())
        .filteredOn(role -> ann.fits(0, new InRole(ORG1, role)))
        .containsExactly(Role.MEMBER, Role.PEER);
  }

  @Test
  void signerHasNoRoleInAnotherOrganization() {
    assertThat(Role.values()).noneMatch(role -> ann.fits(0, new InRole(ORG2, role)));
  }

  @Test
  void signerIsInNoOrganizationalUnit() {
    assertThat(ann.fits(0, new InUnit(ORG1, "peer", Bytes.EMPTY))).isFalse();
  }

  @Test
  void eachSignerMatchesOnlyItsOwnIdentity() {
    Peers both = new Peers(List.of(new Peers.Peer(ORG1, ANN), new Peers.Peer(ORG1, BOB)));

    assertThat(both.count()).isEqualTo(2);
    assertThat(both.fits(0, new Exactly(BOB))).isFalse();
    assertThat(both.fits(1, new Exactly(BOB))).isTrue();
  }
}
