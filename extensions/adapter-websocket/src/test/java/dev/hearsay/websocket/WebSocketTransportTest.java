// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.websocket;

import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.testkit.contracts.TransportContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class WebSocketTransportTest extends TransportContract {
  @Override
  protected TransportProvider provider() {
    return new WebSocketTransport();
  }
}
