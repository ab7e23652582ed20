// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.Network;

/**
 * The Docker network that a {@link HearsayNetwork} creates if the test supplies none. The test can
 * put other containers on it at any time, because it is created on first use and is not removed
 * while a container is connected to it. Thread-safe.
 */
final class OwnNetwork implements Network {
  private final Supplier<Network> factory;
  private @Nullable Network created;

  OwnNetwork(Supplier<Network> factory) {
    this.factory = factory;
  }

  @Override
  public synchronized String getId() {
    if (created == null) {
      // Testcontainers must not start its own cleanup before the test kit has prepared it.
      var _ = ContainerEngine.client();
      created = factory.get();
    }
    return created.getId();
  }

  /** Removes the Docker network, unless it is still in use. */
  @Override
  public synchronized void close() {
    if (created != null && isUnused(created.getId())) {
      created.close();
      created = null;
    }
  }

  private static boolean isUnused(String id) {
    return ContainerEngine.client()
        .inspectNetworkCmd()
        .withNetworkId(id)
        .exec()
        .getContainers()
        .isEmpty();
  }
}
