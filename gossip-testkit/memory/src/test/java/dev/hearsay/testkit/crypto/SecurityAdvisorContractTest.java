// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.testkit.contracts.SecurityAdvisorContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract finds each faulty adapter. */
final class SecurityAdvisorContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    KNOWS_NO_ORGANIZATION(SecurityAdvisorContract::membersOfTrustedOrganizationsHaveAnOrganization),
    KNOWS_ONLY_ITS_OWN(SecurityAdvisorContract::membersOfTrustedOrganizationsHaveAnOrganization),
    REJECTS_REVOKED_IDENTITIES(
        SecurityAdvisorContract::anIdentityThatIsNotValidAnyMoreStillHasItsOrganization),
    BELIEVES_EVERY_IDENTITY(SecurityAdvisorContract::thereIsNoAnswerForStrangersAndNonsense),
    ANSWERS_FOR_MALFORMED_IDENTITIES(
        SecurityAdvisorContract::thereIsNoAnswerForStrangersAndNonsense),
    REPEATS_ITS_LAST_ANSWER_FOR_STRANGERS(SecurityAdvisorContract::answersAreIndependent),
    READS_THE_WHOLE_ARRAY(SecurityAdvisorContract::sliceHasTheOrganizationOfItsCopy),
    THROWS_FOR_DAMAGED_IDENTITIES(SecurityAdvisorContract::damagedIdentityIsAnswered);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<SecurityAdvisorContract> test;

    Bug(Consumer<SecurityAdvisorContract> test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    Contract contract = new Contract(bug);

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  private static final class Contract extends SecurityAdvisorContract {
    private final Bug bug;
    private final World w = KeylessAdvisorTest.newWorld();
    private final List<OrgId> answers = new ArrayList<>();

    Contract(Bug bug) {
      this.bug = bug;
    }

    @Override
    protected World world() {
      return new World(
          this::orgOf, w.ownOrg(), w.own(), w.revoked(), w.otherOrg(), w.other(), w.strange());
    }

    private Optional<OrgId> orgOf(PeerIdentity identity) {
      Optional<OrgId> correct = w.advisor().orgOf(identity);
      return switch (bug) {
        case KNOWS_NO_ORGANIZATION -> Optional.empty();
        case KNOWS_ONLY_ITS_OWN -> correct.map(_ -> w.ownOrg());
        case REJECTS_REVOKED_IDENTITIES -> correct.filter(_ -> !identity.equals(w.revoked()));
        case BELIEVES_EVERY_IDENTITY -> KeylessIdentity.parse(identity).map(KeylessIdentity::org);
        case ANSWERS_FOR_MALFORMED_IDENTITIES -> correct.or(() -> Optional.of(w.ownOrg()));
        case REPEATS_ITS_LAST_ANSWER_FOR_STRANGERS -> {
          correct.ifPresent(answers::addFirst);
          yield answers.stream().findFirst();
        }
        case READS_THE_WHOLE_ARRAY ->
            w.advisor()
                .orgOf(
                    new PeerIdentity(
                        identity
                            .serialized()
                            .read((array, offset, length) -> Bytes.copyOf(array))));
        case THROWS_FOR_DAMAGED_IDENTITIES -> Optional.of(correct.orElseThrow());
      };
    }
  }
}
