// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.testkit.containers.relay.Relay;
import dev.hearsay.testkit.containers.relay.RelayControl;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** Runs the {@link Relay} of a network. It uses the image of the nodes, which contains Java. */
final class RelayContainer extends GenericContainer<RelayContainer> {
  private static final String CLASSES = "/relay";

  /**
   * Creates a relay that is not started yet.
   *
   * @param nodes the nodes whose connections lead through the relay
   */
  RelayContainer(DockerImageName image, Collection<RelayedNode> nodes) {
    super(image);
    List<String> command = new ArrayList<>();
    command.addAll(List.of("/opt/hearsay/runtime/bin/java", "-Xmx64m", "-XX:+UseSerialGC"));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", CLASSES, Relay.class.getName()));
    nodes.forEach(node -> {
      command.add(node.name() + "=" + node.port());
      withNetworkAliases(node.name(), node.internalName());
    });
    withCreateContainerCmdModifier(create -> create.withEntrypoint(command));
    withCopyFileToContainer(MountableFile.forHostPath(classesOfThisModule()), CLASSES);
    withExposedPorts(Relay.OUTER_PORT, RelayedNode.ORDERER.port());
    waitingFor(new LogLineWaitStrategy(Relay.READY).withStartupTimeout(NodeWait.TIMEOUT));
  }

  /** The folder or jar with the classes of this module. */
  static Path classesOfThisModule() {
    try {
      return Path.of(Relay.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the classes of the relay are not in a file or folder", e);
    }
  }

  /** Controls the running relay. */
  RelayControl control() {
    return new RelayControl(new InetSocketAddress(getHost(), getMappedPort(Relay.OUTER_PORT)));
  }

  /** Where this process reaches the orderer. */
  String ordererAddress() {
    return Endpoint.of(getHost(), getMappedPort(RelayedNode.ORDERER.port())).text();
  }
}
