// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.PathUtils;

/** The supporting resources that a network's containers need. */
interface NetworkResources extends AutoCloseable {

  /** Returns the directory for keys and blocks. */
  Path folder();

  /**
   * Ties the lifetime of a container to these resources. This method is for containers that start
   * together with the network.
   */
  void keep(GenericContainer<?> container);

  /** Removes the directory. The containers are stopped first. */
  @Override
  void close();

  /**
   * Resources that are removed no later than when the JVM exits.
   *
   * @param folder a temporary directory
   */
  record Temporary(Path folder) implements NetworkResources {

    static Temporary create() {
      try {
        Path folder = Files.createTempDirectory("hearsay-network");
        // Clean up even if the network is never closed.
        Runtime.getRuntime()
            .addShutdownHook(new Thread(() -> PathUtils.recursiveDeleteDir(folder)));
        return new Temporary(folder);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot create a directory for keys and certificates", e);
      }
    }

    /** Does nothing, because Testcontainers removes the container. */
    @Override
    public void keep(GenericContainer<?> container) {}

    @Override
    public void close() {
      PathUtils.recursiveDeleteDir(folder);
    }
  }
}
