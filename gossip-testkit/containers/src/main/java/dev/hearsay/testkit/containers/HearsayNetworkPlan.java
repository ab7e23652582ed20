// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.utility.DockerImageName;

/**
 * A builder that configures and starts a {@link HearsayNetwork} in a single expression. Each start
 * creates a new network.
 */
public final class HearsayNetworkPlan {
  private final DockerImageName image;
  private final List<Consumer<HearsayNetwork>> steps = new ArrayList<>();

  HearsayNetworkPlan(String image) {
    this.image = DockerImageName.parse(image);
  }

  /** Adds an organization. See {@link HearsayNetwork#withOrganization}. */
  public HearsayNetworkPlan organization(String mspId, int nodes) {
    steps.add(network -> network.withOrganization(mspId, nodes));
    return this;
  }

  /** Sets the algorithm for identity keys. See {@link HearsayNetwork#withAlgorithm}. */
  public HearsayNetworkPlan algorithm(SignatureAlgorithm identities) {
    steps.add(network -> network.withAlgorithm(identities));
    return this;
  }

  /** Sets the channel name. See {@link HearsayNetwork#withChannelName}. */
  public HearsayNetworkPlan channel(String name) {
    steps.add(network -> network.withChannelName(name));
    return this;
  }

  /** Sets the heartbeat interval. See {@link HearsayNetwork#withAliveInterval}. */
  public HearsayNetworkPlan aliveInterval(Duration interval) {
    steps.add(network -> network.withAliveInterval(interval));
    return this;
  }

  /** Customizes a node's container. See {@link HearsayNetwork#withNode}. */
  public HearsayNetworkPlan change(String node, Consumer<HearsayContainer> change) {
    steps.add(network -> network.withNode(node, change));
    return this;
  }

  /**
   * Starts the network and waits until all nodes are serving and have joined the channel.
   *
   * @throws IllegalArgumentException if {@link #change} was called for a node that is not part of
   *     the network
   * @throws IllegalStateException if no container runtime is available or the node image is missing
   * @throws ContainerLaunchException if a node fails to start; the message includes its last log
   *     lines
   */
  public HearsayNetwork start() {
    HearsayNetwork network = new HearsayNetwork(image);
    steps.forEach(step -> step.accept(network));
    network.start();
    return network;
  }
}
