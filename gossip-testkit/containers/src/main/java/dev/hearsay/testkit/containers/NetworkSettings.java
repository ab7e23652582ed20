// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.utility.DockerImageName;

/**
 * A network's startup configuration. The fields are documented on the corresponding {@link
 * HearsayNetwork} methods.
 */
final class NetworkSettings {
  final Set<String> organizations = new LinkedHashSet<>();
  final List<Peer> peers = new ArrayList<>();
  final Map<String, Consumer<HearsayContainer>> changes = new LinkedHashMap<>();
  final List<Consumer<OutputFrame>> logConsumers = new ArrayList<>();
  Consumer<HearsayContainer> commonCustomizer = unchanged -> {};
  @Nullable DockerImageName image;
  @Nullable FabricOrdererContainer orderer;
  @Nullable Duration startupTimeout;
  String channel = "mychannel";
  SignatureAlgorithm algorithm = KeyAlgorithm.P256.algorithm();
  Duration aliveInterval = Duration.ofSeconds(1);
  boolean reuse;

  /**
   * A planned node, meaning one that starts with the network.
   *
   * @param mspId the node's organization
   * @param container the container supplied by the test, or null if the network creates a {@link
   *     HearsayContainer}
   */
  record Peer(String mspId, @Nullable GenericContainer<?> container) {}

  /**
   * Assigns names to the nodes.
   *
   * @throws IllegalArgumentException if a customization refers to an unknown node
   * @throws IllegalStateException if there is no organization
   */
  NodeNames names() {
    if (organizations.isEmpty()) {
      throw new IllegalStateException(
          "the network has no organization: call withOrganization(\"Org1MSP\", 3), for example");
    }
    NodeNames names = new NodeNames(organizations, peers.stream().map(Peer::mspId).toList());
    List<String> ours = new ArrayList<>();
    for (int i = 0; i < peers.size(); i++) {
      if (peers.get(i).container() == null) {
        ours.add(names.planned().get(i).name());
      }
    }
    for (String name : changes.keySet()) {
      if (!ours.contains(name)) {
        throw new IllegalArgumentException("change: " + NodeNames.unknown(name, ours).getMessage());
      }
    }
    return names;
  }
}
