// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.testkit.contracts.SchedulerContract;
import dev.hearsay.testkit.contracts.SecurityAdvisorContract;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Maven's console omits display names, so a contract's failure message must state the rule. */
class ContractMessagesTest {

  enum Bug {
    IGNORES_REVOKED_IDENTITIES
  }

  static class Contract extends SecurityAdvisorContract {

    @RegisterExtension final PlantedBug bug = new PlantedBug();

    @Override
    protected World world() {
      OrgId org = new OrgId("Org1MSP");
      PeerIdentity valid = new PeerIdentity(Bytes.utf8("valid"));
      PeerIdentity revoked = new PeerIdentity(Bytes.utf8("revoked"));
      Map<PeerIdentity, OrgId> orgs =
          bug.get(Bug.class) == null ? Map.of(valid, org, revoked, org) : Map.of(valid, org);
      SecurityAdvisor advisor = identity -> Optional.ofNullable(orgs.get(identity));
      return new World(advisor, org, valid, revoked, org, valid, PeerIdentity.NONE);
    }
  }

  @Test
  void failureStatesTheRuleAndPointsToTheAssertion() {
    String test = "anIdentityThatIsNotValidAnyMoreStillHasItsOrganization";

    Throwable failure =
        PlantedBug.run(Contract.class, Bug.IGNORES_REVOKED_IDENTITIES, Stream.of(test))
            .getFailures()
            .getFirst()
            .getException();

    assertThat(failure)
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("Contract: a revoked identity still has an organization.")
        .hasMessageContaining("Org1MSP");
    assertThat(failure.getStackTrace()).extracting(StackTraceElement::getMethodName).contains(test);
  }

  /** The contract for a scheduler that loses every timer. */
  static class SilentScheduler extends SchedulerContract {
    @Override
    protected Scheduler<String> scheduler(Consumer<? super String> sink) {
      return (delay, timer) -> {};
    }

    @Override
    protected Duration elapsed() {
      return Duration.ZERO;
    }

    @Override
    protected Duration timeout() {
      return Duration.ZERO;
    }
  }

  @Test
  void timeoutNamesThePropertyAndSkipsTheRemainingTests() {
    TestExecutionSummary summary =
        PlantedBug.run(
            SilentScheduler.class,
            null,
            Stream.of("longDelayDoesNotFireSoon", "thousandsOfTimersCanBePending"));

    assertThat(summary.getTestsAbortedCount()).isOne();
    assertThat(summary.getFailures()).hasSize(1);
    assertThat(summary.getFailures().getFirst().getException())
        .hasMessageStartingWith("Timeout in the test for: ")
        .hasMessageContaining("-Dhearsay.contracts.timeoutSeconds=");
  }
}
