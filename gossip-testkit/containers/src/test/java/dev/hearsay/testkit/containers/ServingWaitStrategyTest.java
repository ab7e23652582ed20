// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.InspectContainerResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.wait.strategy.WaitStrategyTarget;
import org.testcontainers.shaded.com.fasterxml.jackson.databind.ObjectMapper;

final class ServingWaitStrategyTest {
  /** No server can listen on this port. */
  private static final int CLOSED = 0;

  private final ServingWaitStrategy strategy =
      new ServingWaitStrategy(
          "serving", target -> PublishedPorts.of(target).firstProblem(List.of(80), _ -> true));

  @Test
  void waitContinuesAfterTheLogLineUntilThePortAnswers() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Queue<Integer> ports = new ArrayDeque<>(List.of(CLOSED, server.getLocalPort()));

      strategy.waitUntilReady(new LoggedContainer(ports));

      assertThat(ports).isEmpty();
    }
  }

  @Test
  void exitAfterTheLogLineFailsTheWait() {
    LoggedContainer container = new LoggedContainer(new ArrayDeque<>(List.of(CLOSED)));

    assertThatThrownBy(() -> strategy.waitUntilReady(container))
        .hasMessage("the process has exited");
  }

  @Test
  void portThatTheTestHasDisabledIsNotAwaited() {
    Queue<Integer> ports = new ArrayDeque<>(List.of(CLOSED, CLOSED));

    new ServingWaitStrategy(
            "serving", target -> PublishedPorts.of(target).firstProblem(List.of(80), _ -> false))
        .waitUntilReady(new LoggedContainer(ports));

    assertThat(ports).hasSize(1);
  }

  /** A container that reports the next host port at each inspection, and exits after the last. */
  private record LoggedContainer(Queue<Integer> hostPorts) implements WaitStrategyTarget {
    @Override
    public String getLogs() {
      return "serving";
    }

    @Override
    public String getHost() {
      return InetAddress.getLoopbackAddress().getHostAddress();
    }

    @Override
    public boolean isRunning() {
      return !hostPorts.isEmpty();
    }

    @Override
    public List<Integer> getExposedPorts() {
      return List.of(80);
    }

    @Override
    public InspectContainerResponse getContainerInfo() {
      return new InspectContainerResponse();
    }

    @Override
    public InspectContainerResponse getCurrentContainerInfo() {
      var ports = Map.of("80/tcp", List.of(Map.of("HostPort", hostPorts.remove().toString())));
      return new ObjectMapper()
          .convertValue(
              Map.of("NetworkSettings", Map.of("Ports", ports)), InspectContainerResponse.class);
    }
  }
}
