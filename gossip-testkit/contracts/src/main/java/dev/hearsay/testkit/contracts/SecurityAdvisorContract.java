// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.SecurityAdvisor;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link SecurityAdvisor}: it returns the organization of every trusted
 * identity. {@link CryptoContract} tests more, if the adapter uses Fabric's formats.
 */
@ExtendWith({DisplayNameInFailure.class, FailFast.class})
public abstract class SecurityAdvisorContract {

  /**
   * The test fixture.
   *
   * @param advisor the advisor under test, which trusts two organizations
   * @param ownOrg the local organization
   * @param own an identity issued by {@code ownOrg}
   * @param revoked an identity that {@code ownOrg} issued and then revoked
   * @param otherOrg the other trusted organization
   * @param other an identity issued by {@code otherOrg}
   * @param strange an identity issued by an untrusted organization
   */
  public record World(
      SecurityAdvisor advisor,
      OrgId ownOrg,
      PeerIdentity own,
      PeerIdentity revoked,
      OrgId otherOrg,
      PeerIdentity other,
      PeerIdentity strange) {}

  /** Returns the fixture. The tests do not modify it, so they can all share one instance. */
  protected abstract World world();

  @Test
  public void membersOfTrustedOrganizationsHaveAnOrganization() {
    World world = world();
    assertThat(world.advisor().orgOf(world.own())).contains(world.ownOrg());
    assertThat(world.advisor().orgOf(world.other())).contains(world.otherOrg());
  }

  @Test
  @DisplayName("a revoked identity still has an organization")
  public void anIdentityThatIsNotValidAnyMoreStillHasItsOrganization() {
    World world = world();
    assertThat(world.advisor().orgOf(world.revoked())).contains(world.ownOrg());
  }

  @Test
  @DisplayName("untrusted and malformed identities have no organization")
  public void thereIsNoAnswerForStrangersAndNonsense() {
    World world = world();
    assertThat(world.advisor().orgOf(world.strange())).isEmpty();
    assertThat(world.advisor().orgOf(PeerIdentity.NONE)).isEmpty();
    assertThat(world.advisor().orgOf(new PeerIdentity(Bytes.hex("ffffff")))).isEmpty();
  }

  @Test
  @DisplayName("an answer does not depend on earlier questions")
  public void answersAreIndependent() {
    World world = world();
    for (int round = 0; round < 2; round++) {
      assertThat(
              Stream.of(world.own(), world.strange(), world.other(), world.strange())
                  .map(world.advisor()::orgOf))
          .containsExactly(
              Optional.of(world.ownOrg()),
              Optional.empty(),
              Optional.of(world.otherOrg()),
              Optional.empty());
    }
  }

  @Test
  @DisplayName("an identity may be a slice of a larger array")
  public void sliceHasTheOrganizationOfItsCopy() {
    World world = world();
    PeerIdentity slice = new PeerIdentity(Buffers.view(world.other().serialized()));
    assertThat(world.advisor().orgOf(slice)).contains(world.otherOrg());
  }

  @Test
  @DisplayName("a damaged identity does not cause an exception")
  public void damagedIdentityIsAnswered() {
    World world = world();
    for (Bytes damaged : Damage.throughout(world.other().serialized(), 50)) {
      assertThatCode(() -> world.advisor().orgOf(new PeerIdentity(damaged)))
          .doesNotThrowAnyException();
    }
  }

  /** Keeps a test report from suggesting that this contract is complete. */
  @Test
  void identityCannotClaimAnotherOrganization() {
    abort("this contract cannot forge identities; extend CryptoContract, which can");
  }
}
