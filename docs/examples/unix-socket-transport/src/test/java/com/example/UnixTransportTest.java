// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.testkit.contracts.TransportContract;

class UnixTransportTest extends TransportContract {
  @Override
  protected TransportProvider provider() {
    return new UnixTransport();
  }
}
