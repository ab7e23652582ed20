// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of fault on its own has effects, violates no invariant, and the network recovers. */
@Tag("slow")
class SingleFaultTest {

  private static final ScenarioSettings SETTINGS =
      ScenarioSettings.of(5, 6)
          .withSize(new ScenarioSettings.Size(6, 2, 1, 0))
          .withDuration(Duration.ofMinutes(2));

  static Set<FaultKind> kinds() {
    return FaultInjector.kinds();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void faultViolatesNoInvariant(FaultKind kind) {
    ScenarioReport report =
        new Scenario(
                SETTINGS.withFaults(new ScenarioSettings.Faults(List.of(kind), 1)),
                new ProtobufCodec())
            .run();

    assertThat(report.violations()).isEmpty();
    assertThat(report.members().falseDeaths()).isZero();
    assertThat(report.counts().faultsInjected()).containsKey(kind);
  }
}
