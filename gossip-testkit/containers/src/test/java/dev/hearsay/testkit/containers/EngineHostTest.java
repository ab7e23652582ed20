// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Network.Ipam;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EngineHostTest {

  @Test
  void gatewayIsTheFirstAddressOfTheSubnet() {
    Ipam.Config six = new Ipam.Config().withSubnet("2001:db8::/64");
    Ipam.Config four = new Ipam.Config().withSubnet("192.0.2.128/25");

    assertThat(EngineHost.inferredGateway(List.of(six, four))).contains("192.0.2.129");
  }

  @Test
  void gatewayThatTheEngineNamesIsLeftToTestcontainers() {
    Ipam.Config named = new Ipam.Config().withSubnet("192.0.2.0/24").withGateway("192.0.2.254");

    assertThat(EngineHost.inferredGateway(List.of(named))).isEmpty();
  }
}
