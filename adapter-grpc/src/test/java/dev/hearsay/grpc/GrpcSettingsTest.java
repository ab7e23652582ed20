// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrpcSettingsTest {

  @ParameterizedTest
  @CsvSource({"128, 32", "400, 100", "65536, 100"})
  void defaultsLimitAReceivedMessageToAQuarterOfTheHeap(long heapMebibytes, int mebibytes) {
    GrpcSettings settings =
        GrpcSettings.defaults(
            new Listen.OwnServer("127.0.0.1", 0),
            new TransportSecurity.Plaintext(),
            heapMebibytes << 20);

    assertThat(settings.limits().sizes().receive()).isEqualTo(mebibytes << 20);
  }
}
