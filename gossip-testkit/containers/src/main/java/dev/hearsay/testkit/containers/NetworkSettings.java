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
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * A network's startup configuration. The fields are documented on the corresponding {@link
 * HearsayNetwork} methods.
 */
final class NetworkSettings {
  final Set<String> organizations = new LinkedHashSet<>();
  final Set<String> laterOrganizations = new LinkedHashSet<>();
  final List<Peer> peers = new ArrayList<>();
  final Map<String, Consumer<HearsayContainer>> changes = new LinkedHashMap<>();
  final List<Consumer<OutputFrame>> logConsumers = new ArrayList<>();
  final List<Selection> plugins = new ArrayList<>();
  final List<Class<?>> pluginLibraries = new ArrayList<>();
  Consumer<HearsayContainer> commonCustomizer = unchanged -> {};
  @Nullable DockerImageName image;
  @Nullable FabricOrdererContainer orderer;
  @Nullable Duration startupTimeout;
  String channel = "mychannel";
  @Nullable SignatureAlgorithm chosenAlgorithm;
  Duration aliveInterval = Duration.ofSeconds(1);
  boolean reuse;

  /** The Docker network to use if the test has none. */
  final Network ownNetwork =
      new OwnNetwork(() -> isReused() ? new ReusedResources(this).network() : Network.newNetwork());

  private @Nullable Network network;

  /**
   * A planned node, meaning one that starts with the network.
   *
   * @param mspId the node's organization
   * @param container the container supplied by the test, or null if the network creates a {@link
   *     HearsayContainer}
   */
  record Peer(String mspId, @Nullable GenericContainer<?> container) {}

  /**
   * A plugin and the members that use it.
   *
   * @param members the members' names, or an empty list for all members
   */
  record Selection(Plugin plugin, List<String> members) {}

  /** Returns the plugins that a member uses. Those selected by name come last, so that they win. */
  List<Plugin> pluginsOf(String member) {
    return Stream.concat(
            plugins.stream().filter(each -> each.members().isEmpty()),
            plugins.stream().filter(each -> each.members().contains(member)))
        .map(Selection::plugin)
        .toList();
  }

  /**
   * Returns the algorithm for identity keys.
   *
   * @throws IllegalStateException if the test has chosen none and the crypto plugins disagree
   */
  SignatureAlgorithm algorithm() {
    if (chosenAlgorithm != null) {
      return chosenAlgorithm;
    }
    List<SignatureAlgorithm> wanted =
        plugins.stream().flatMap(each -> each.plugin().algorithm().stream()).toList();
    List<String> names = wanted.stream().map(SignatureAlgorithm::name).distinct().toList();
    if (names.size() > 1) {
      throw new IllegalStateException(
          "the crypto plugins expect the key algorithms %s, but a network has only one: choose it with withAlgorithm"
              .formatted(names));
    }
    return wanted.isEmpty() ? KeyAlgorithm.P256.algorithm() : wanted.getFirst();
  }

  /**
   * Returns the Docker network, which cannot change afterward. Unless the test has set one, it is
   * the Docker network of the test's own peers or orderer, if they have one.
   */
  Network network() {
    if (network == null) {
      network =
          Stream.concat(Stream.ofNullable(orderer), peers.stream().map(Peer::container))
              .filter(Objects::nonNull)
              .flatMap(container -> Enrollment.networkChosenFor(container).stream())
              .findFirst()
              .orElse(ownNetwork);
    }
    return network;
  }

  /**
   * Sets the Docker network.
   *
   * @throws IllegalStateException if another one has already been set or returned
   */
  void setNetwork(Network chosen) {
    if (network != null && !network.equals(chosen)) {
      throw new IllegalStateException(
          "other containers may already use the previous Docker network: call withNetwork only"
              + " once, before getNetwork() and start()");
    }
    network = chosen;
  }

  /** Returns whether the containers outlive the JVM. */
  boolean isReused() {
    return reuse
        && TestcontainersConfiguration.getInstance().environmentSupportsReuse()
        && !(network() instanceof Network.NetworkImpl);
  }

  /**
   * Assigns names to the nodes.
   *
   * @throws IllegalArgumentException if a customization or a plugin refers to an unknown node
   * @throws IllegalStateException if the channel starts without an organization, or a planned
   *     node's organization is not in it
   */
  NodeNames names() {
    if (organizations.isEmpty()) {
      throw new IllegalStateException(
          "the network has no organization: call withOrganization(\"Org1MSP\", 3), for example");
    }
    if (laterOrganizations.containsAll(organizations)
        || peers.stream().map(Peer::mspId).anyMatch(laterOrganizations::contains)) {
      throw new IllegalStateException(
          "the channel must start with other organizations than %s, whose members join after addOrganization"
              .formatted(laterOrganizations));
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
    for (Selection selection : plugins) {
      selection.members().forEach(member -> requirePluginHost(member, names));
    }
    return names;
  }

  /** Checks that a name belongs to a planned Hearsay node, or to a member that can join later. */
  private void requirePluginHost(String member, NodeNames names) {
    NodeAddresses node = names.addressesOf(member);
    int index = names.planned().indexOf(node);
    GenericContainer<?> given = index < 0 ? null : peers.get(index).container();
    if (!node.name().equals(member)
        || node.equals(NodeAddresses.ORDERER)
        || (given != null && !(given instanceof HearsayContainer))) {
      throw new IllegalArgumentException(
          "withPlugin: " + member + " is not the name of a Hearsay node");
    }
  }
}
