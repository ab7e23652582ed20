// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.ScenarioReport.MembershipSample;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class HeartbeatsTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10})
  void defaultsChangeNoSetting(int factor) {
    NodeSettings usual = NodeSettings.defaults().faster(factor);

    assertThat(Heartbeats.faster(factor).in(usual))
        .usingRecursiveComparison()
        .ignoringFields("discovery.isExpirationSet", "discovery.isReconnectSet")
        .isEqualTo(usual);
  }

  @Test
  void timesThatDependOnTheTimeoutFollowIt() {
    Heartbeats heartbeats = Heartbeats.every(Duration.ofSeconds(2));

    NodeSettings node = heartbeats.in(NodeSettings.defaults());

    assertThat(node.discovery().aliveExpirationTimeout()).isEqualTo(Duration.ofSeconds(10));
    assertThat(node.discovery().reconnectInterval()).isEqualTo(Duration.ofSeconds(10));
    assertThat(node.discovery().responseTimeout()).isEqualTo(Duration.ofSeconds(2));
    assertThat(node.connections().dialing().longestBackOff()).isEqualTo(Duration.ofSeconds(10));
  }

  @Test
  void timeoutWithoutTimeForAHeartbeatIsRefused() {
    Duration second = Duration.ofSeconds(1);

    assertThatThrownBy(() -> new Heartbeats(second, second))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("cannot be simulated");
  }

  @Test
  void processThatHangsIsDeadForTheOthersAfterTheTimeout() {
    Duration timeout = Duration.ofSeconds(8);
    ScenarioSettings settings =
        ScenarioSettings.of(1, 8)
            .withSize(new Size(8, 1, 0, 0))
            .withDuration(Duration.ofMinutes(4))
            .withFaults(new Faults(List.of(FaultKind.PAUSE), 1));
    Nodes nodes = settings.nodes();

    ScenarioReport report =
        new Scenario(
                settings.withNodes(
                    new Nodes(
                        nodes.strategies(),
                        1,
                        false,
                        new Heartbeats(Duration.ofSeconds(2), timeout))),
                new ProtobufCodec())
            .run();

    Duration begin = report.members().formed().plus(report.schedule().faults().getFirst().begin());
    Duration noticed =
        report.members().timeline().stream()
            .filter(sample -> sample.at().compareTo(begin) > 0 && sample.known() < 8 * 7)
            .findFirst()
            .map(MembershipSample::at)
            .orElseThrow();
    assertThat(noticed.minus(begin)).isBetween(timeout.minusSeconds(3), timeout.plusSeconds(1));
    assertThat(report.violations()).isEmpty();
  }
}
