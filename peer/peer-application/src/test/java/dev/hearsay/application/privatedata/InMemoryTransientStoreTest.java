// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.privatedata;

import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.testkit.contracts.TransientStoreContract;

final class InMemoryTransientStoreTest extends TransientStoreContract {

  @Override
  protected TransientStore open(long maxBytes) {
    return new InMemoryTransientStore(maxBytes);
  }
}
