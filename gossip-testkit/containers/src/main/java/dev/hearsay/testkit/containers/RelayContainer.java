// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.command.ListContainersCmd;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.platform.FileAccess;
import dev.hearsay.testkit.containers.relay.Relay;
import dev.hearsay.testkit.containers.relay.RelayAddress;
import dev.hearsay.testkit.containers.relay.RelayControl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * The container that runs a network's {@link Relay}. It uses the node image, which includes Java.
 */
final class RelayContainer extends GenericContainer<RelayContainer> {
  private static final String CLASSES = "/relay";
  private static final Map<String, String> LABEL = Map.of("dev.hearsay", "relay");

  private final String secret;

  /**
   * Creates a relay without starting it.
   *
   * @param nodes the nodes whose connections go through the relay
   * @param directory where the relay's secret is kept, so that a later run can reuse the relay
   */
  RelayContainer(DockerImageName image, Collection<NodeAddresses> nodes, Path directory) {
    super(image);
    secret = secretIn(directory.resolve("relay.secret"));
    withEnv(Relay.SECRET, secret);
    List<String> command = new ArrayList<>();
    command.addAll(List.of("/opt/hearsay/runtime/bin/java", "-Xmx64m", "-XX:+UseSerialGC"));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", CLASSES, Relay.class.getName()));
    nodes.forEach(node -> {
      command.add(node.name() + "=" + node.port());
      withNetworkAliases(node.name(), node.internalName(), node.containerName());
    });
    withCreateContainerCmdModifier(create -> create.withEntrypoint(command));
    withCopyFileToContainer(
        MountableFile.forHostPath(classesOfThisModule(), Enrollment.READABLE), CLASSES);
    withLabels(LABEL);
    withExposedPorts(Relay.OUTER_PORT, NodeAddresses.ORDERER.port());
    waitingFor(
        new ServingWaitStrategy(
                Relay.READY,
                relay -> PublishedPorts.of(relay).firstProblem(getExposedPorts(), _ -> true))
            .withStartupTimeout(NodeWait.TIMEOUT));
  }

  /**
   * Checks that no relay runs on a Docker network. Two relays would answer to the same node names.
   *
   * @throws IllegalStateException if one does
   */
  static void requireNoneOn(Network network) {
    ListContainersCmd relays = ContainerEngine.client().listContainersCmd().withLabelFilter(LABEL);
    if (!relays.withNetworkFilter(List.of(network.getId())).exec().isEmpty()) {
      throw new IllegalStateException(
          "another HearsayNetwork is running on the same Docker network, and their node names would"
              + " clash: stop it, or give each one its own Docker network");
    }
  }

  /** Returns the directory or JAR that contains this module's classes. */
  static Path classesOfThisModule() {
    return PluginJars.locationOf(Relay.class);
  }

  private static String secretIn(Path file) {
    try {
      if (FileAccess.OWNER.create(file) || Files.size(file) == 0) {
        Files.writeString(file, UUID.randomUUID().toString());
      }
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot store the relay's secret in " + file, e);
    }
  }

  /** Returns a client that controls the running relay. */
  RelayControl control() {
    return new RelayControl(
        new RelayAddress(
            new InetSocketAddress(getHost(), getMappedPort(Relay.OUTER_PORT)), secret));
  }

  /** Returns the address at which this process can reach the orderer. */
  String ordererAddress() {
    return Endpoint.of(getHost(), getMappedPort(NodeAddresses.ORDERER.port())).text();
  }
}
