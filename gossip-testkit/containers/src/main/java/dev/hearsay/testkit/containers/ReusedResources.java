// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.HashFunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.utility.PathUtils;

/**
 * Resources that outlive the JVM. A later run of the same project reuses them if that run's network
 * has the same organizations, nodes, channel and algorithm. Testcontainers decides whether the
 * containers themselves can be reused.
 */
final class ReusedResources implements NetworkResources {
  /** The label on the containers and the Docker network. */
  private static final String LABEL = "dev.hearsay.network";

  private static final int NAME_BYTES = 6;

  private final DockerClient engine = ContainerEngine.client();
  private final String name;
  private final Map<String, String> label;

  ReusedResources(NetworkSettings settings) {
    List<Object> description =
        List.of(
            System.getProperty("user.dir"),
            DockerClientFactory.instance().dockerHostIpAddress(),
            settings.names().all(),
            settings.channel,
            settings.algorithm().name(),
            settings.orderer != null);
    byte[] hash = HashFunction.SHA256.hash(Bytes.utf8(description.toString())).toArray();
    name = "hearsay-" + HexFormat.of().formatHex(hash, 0, NAME_BYTES);
    label = Map.of(LABEL, name);
  }

  /**
   * Resumes the containers from an earlier run, because Testcontainers reuses only running
   * containers. If no containers are left from that run, this method deletes the run's keys and
   * blocks.
   */
  void resume() {
    List<Container> containers = containers();
    if (containers.isEmpty()) {
      PathUtils.recursiveDeleteDir(folder());
    }
    for (Container container : containers) {
      if (container.getState().equals("paused")) {
        engine.unpauseContainerCmd(container.getId()).exec();
      } else if (!container.getState().equals("running")) {
        engine.startContainerCmd(container.getId()).exec();
      }
    }
  }

  /** Returns the IDs of the reusable containers. */
  Set<String> containerIds() {
    return containers().stream().map(Container::getId).collect(Collectors.toSet());
  }

  private List<Container> containers() {
    return engine.listContainersCmd().withShowAll(true).withLabelFilter(label).exec();
  }

  @Override
  public Path folder() {
    Path folder = Path.of(System.getProperty("user.home"), ".cache", "hearsay", "networks", name);
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a directory for keys and certificates", e);
    }
  }

  /** Returns a Docker network that Testcontainers does not remove when the JVM exits. */
  Network network() {
    return new Network() {
      @Override
      public String getId() {
        return existingId()
            .orElseGet(
                () -> engine.createNetworkCmd().withName(name).withLabels(label).exec().getId());
      }

      @Override
      public void close() {
        existingId().ifPresent(id -> engine.removeNetworkCmd(id).exec());
      }
    };
  }

  private Optional<String> existingId() {
    return engine.listNetworksCmd().withNameFilter(name).exec().stream()
        .map(com.github.dockerjava.api.model.Network::getId)
        .findFirst();
  }

  @Override
  public void keep(GenericContainer<?> container) {
    container.withLabels(label).withReuse(true);
  }

  /**
   * Removes the resources, including any containers from an earlier run that were not reused in
   * this one.
   */
  @Override
  public void close() {
    containerIds()
        .forEach(
            id -> engine.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec());
    PathUtils.recursiveDeleteDir(folder());
  }
}
