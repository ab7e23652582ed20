// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.testkit.contracts.TransportContract;

class TcpTransportTest extends TransportContract {
  @Override
  protected TransportProvider provider() {
    return new TcpTransport();
  }
}
