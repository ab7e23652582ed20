// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.testcontainers.containers.ContainerState;

/**
 * The ports at which the test reaches a container. They can change when the container restarts. A
 * runtime in a VM, such as Colima, forwards them only seconds after the container has started.
 */
record PublishedPorts(String host, Ports ports) {
  private static final int CONNECT_MILLIS = 3_000;

  /** Asks the container runtime for a container's current ports. */
  static PublishedPorts of(ContainerState container) {
    Ports ports = container.getCurrentContainerInfo().getNetworkSettings().getPorts();
    return new PublishedPorts(
        container.getHost(), Objects.requireNonNullElseGet(ports, Ports::new));
  }

  /** Returns the port on the host that leads to a port of the container. */
  int mapped(int port) throws IOException {
    Ports.Binding[] bindings = ports.getBindings().get(ExposedPort.tcp(port));
    if (bindings == null || bindings.length == 0) {
      throw new IOException("the container runtime has not published port " + port);
    }
    return Integer.parseInt(bindings[0].getHostPortSpec());
  }

  /**
   * Connects to each of the container's ports, and describes the first failure.
   *
   * @param isRequired decides whether a port that has failed counts
   */
  Optional<String> firstProblem(List<Integer> containerPorts, IntPredicate isRequired) {
    for (int port : containerPorts) {
      try (Socket probe = new Socket(Proxy.NO_PROXY)) {
        probe.connect(new InetSocketAddress(host, mapped(port)), CONNECT_MILLIS);
      } catch (IOException e) {
        if (isRequired.test(port)) {
          return Optional.of(
              "port %s is not reachable through %s (%s)".formatted(port, host, e.getMessage()));
        }
      }
    }
    return Optional.empty();
  }
}
