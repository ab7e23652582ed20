// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static java.util.function.Predicate.not;

import dev.hearsay.application.base.Closer;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.signature.Scheme;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.testkit.containers.relay.ClientTunnel;
import dev.hearsay.testkit.containers.relay.RelayControl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/** The keys, containers and members of a {@link HearsayNetwork} while it is running. */
final class RunningNetwork implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningNetwork.class);

  private final NetworkSettings settings;
  private final NodeNames names;
  private final DockerImageName image;
  private final SignatureAlgorithm algorithm;
  private final Map<String, Transferable> pluginJars;
  private final NetworkResources resources;
  private final Closer closer;
  private final NetworkKeys keys;
  private final ChannelOrderer channel;
  private final Publisher publisher;
  private final RelayContainer relay;

  @SuppressWarnings("NullAway.Init") // Set by startRelay().
  private RelayControl control;

  /** The containers of the orderer, the peers and the applications, including stopped ones. */
  private final Map<NodeAddresses, GenericContainer<?>> containers = new LinkedHashMap<>();

  /** The members that run on the test host. */
  private final Map<NodeAddresses, EmbeddedMember> outside = new HashMap<>();

  /** The names of the Fabric peers, keyed by the address at which clients reach each peer. */
  private final Map<String, String> clientAddresses = new HashMap<>();

  private final Set<NodeAddresses> revoked = new HashSet<>();

  private RunningNetwork(
      NetworkSettings settings, DockerImageName image, NetworkResources resources, Closer closer) {
    this.settings = settings;
    this.names = settings.names();
    this.image = image;
    this.algorithm = settings.algorithm();
    this.pluginJars =
        PluginJars.of(
            settings.plugins.stream().map(NetworkSettings.Selection::plugin).toList(),
            settings.pluginLibraries);
    closer.register(settings.ownNetwork);
    this.resources = closer.register(resources);
    this.closer = closer;
    String host = DockerClientFactory.instance().dockerHostIpAddress();
    keys = NetworkKeys.in(resources.folder().resolve("keys"), names, algorithm, host);
    channel =
        new ChannelOrderer(
            settings.channel,
            resources.folder(),
            keys.all(),
            names.planned(),
            settings.laterOrganizations,
            algorithm,
            this::submit);
    publisher = new Publisher(channel, settings.orderer, this::admittedNodes, this::isBlocked);
    relay =
        closer.register(
            new RelayContainer(image, names.all(), resources.folder())
                .withNetwork(settings.network()));
  }

  /** Starts the relay. It must start first, because nodes connect as soon as they start. */
  private void startRelay() {
    resources.keep(relay);
    settings.logConsumers.forEach(
        each -> relay.withLogConsumer(new PrefixedLogConsumer("relay", each)));
    ParallelStartup.run(List.of(relay));
    control = relay.control();
    control.heal();
  }

  // ---- start

  /** Starts all containers. If any of them fails to start, all are removed. */
  static RunningNetwork start(NetworkSettings settings) {
    var _ = settings.names(); // Reports configuration errors before Docker is needed.
    ProtobufRuntime.requireSupported();
    DockerImageName image =
        settings.image == null ? DockerImageName.parse(HearsayImage.local()) : settings.image;
    ContainerEngine.requireImage(image);
    if (!settings.isReused()) {
      if (settings.reuse) {
        LOG.warn(
            "the network is not reused: set testcontainers.reuse.enable=true in"
                + " ~/.testcontainers.properties, and do not give it a Docker network that"
                + " Testcontainers removes");
      }
      RelayContainer.requireNoneOn(settings.network());
      return start(settings, image, NetworkResources.Temporary.create());
    }
    ReusedResources resources = new ReusedResources(settings);
    resources.resume();
    Set<String> earlier = resources.containerIds();
    RunningNetwork network = start(settings, image, resources);
    if (earlier.isEmpty() || earlier.equals(resources.containerIds())) {
      return network;
    }
    // Some containers are new, and the blocks that they are missing may not exist in any other
    // container, so start over.
    network.close();
    return start(settings, image, resources);
  }

  private static RunningNetwork start(
      NetworkSettings settings, DockerImageName image, NetworkResources resources) {
    Closer closer = new Closer();
    try {
      RunningNetwork network = new RunningNetwork(settings, image, resources, closer);
      network.startRelay();
      network.startContainers();
      return network;
    } catch (RuntimeException | Error e) {
      closer.close();
      throw e;
    }
  }

  private void startContainers() {
    List<GenericContainer<?>> planned = new ArrayList<>();
    orderer().ifPresent(orderer -> planned.add(add(NodeAddresses.ORDERER, orderer)));
    for (int i = 0; i < settings.peers.size(); i++) {
      NodeAddresses node = names.planned().get(i);
      GenericContainer<?> given = settings.peers.get(i).container();
      planned.add(given == null ? newNode(node) : add(node, given));
    }
    planned.stream().filter(NodeContainer.class::isInstance).forEach(resources::keep);
    ParallelStartup.run(planned);
    NodeWait.until(
        Stream.concat(orderer().stream(), nodes().stream()).toList(),
        node ->
            node.height(channel.name()) > 0
                ? Optional.empty()
                : Optional.of("has not joined " + channel.name()));
  }

  // ---- parts

  NodeNames names() {
    return names;
  }

  /**
   * Returns the name of a member.
   *
   * @param text the member's name, one of its endpoints, or its address for clients
   * @throws IllegalArgumentException if no member matches
   */
  String find(String text) {
    return names.find(clientAddresses.getOrDefault(text, text));
  }

  /**
   * Returns the name of a node. Another network has nodes with the same names, so the container
   * itself is looked up.
   *
   * @throws IllegalArgumentException if the container was not added to this network
   */
  String find(HearsayContainer node) {
    if (!containers.containsValue(node)) {
      throw new IllegalArgumentException(
          node.getNodeName()
              + " is not part of this network: use a container from node or newNode");
    }
    return node.getNodeName();
  }

  NetworkKeys keys() {
    return keys;
  }

  ChannelOrderer channel() {
    return channel;
  }

  Publisher publisher() {
    return publisher;
  }

  RelayControl connections() {
    return control;
  }

  /** Returns whether the connections between two names are blocked. */
  boolean isBlocked(String one, String other) {
    return control.isInterrupted(one, other);
  }

  String ordererAddress() {
    return relay.ordererAddress();
  }

  Optional<FabricOrdererContainer> orderer() {
    return Optional.ofNullable(settings.orderer);
  }

  /**
   * Returns the Hearsay nodes and Fabric peers: all that started with the network, plus those that
   * joined later and have not been stopped.
   */
  List<NodeContainer<?>> nodes() {
    return members().stream().filter(not(ApplicationContainer.class::isInstance)).toList();
  }

  /** Returns the {@link #nodes} that are neither revoked nor in a removed organization. */
  List<NodeContainer<?>> admittedNodes() {
    return nodes().stream().filter(node -> isAdmitted(node.getNodeName())).toList();
  }

  boolean isAdmitted(String member) {
    NodeAddresses name = names.addressesOf(member);
    return !revoked.contains(name) && channel.updates().hasMember(name.mspId());
  }

  /** Returns the {@link #nodes} and the application containers. */
  List<NodeContainer<?>> members() {
    List<NodeContainer<?>> nodes = new ArrayList<>();
    containers.forEach((name, container) -> {
      if (container instanceof NodeContainer<?> node
          && !name.equals(NodeAddresses.ORDERER)
          && (names.planned().contains(name) || node.getContainerId() != null)) {
        nodes.add(node);
      }
    });
    return nodes;
  }

  /** Returns whether a member of any kind is running and is not paused. */
  boolean isRunning(String member) {
    NodeAddresses name = names.addressesOf(member);
    return containers.get(name) instanceof NodeContainer<?> node ? node.takesPart() : isInUse(name);
  }

  // ---- changing the channel

  Bytes addOrganization(String mspId) {
    boolean hasNodes = nodes().stream().anyMatch(node -> node.mspId().equals(mspId));
    if (hasNodes && settings.orderer == null && !channel.updates().hasMember(mspId)) {
      throw new IllegalStateException(
          "only an orderer can bring the removed nodes of " + mspId + " back: call withOrderer");
    }
    String[] anchors = channel.anchorsOf(mspId).stream().map(Endpoint::text).toArray(String[]::new);
    Bytes update = channel.updates().add(mspId, anchors);
    revoked.removeIf(member -> member.mspId().equals(mspId));
    return publisher.publishUpdate(update);
  }

  Bytes revoke(String member) {
    NodeAddresses name = names.addressesOf(find(member));
    int index = keys.organizationOf(name).nodes().indexOf(keys.of(name));
    Bytes update = channel.updates().revoke(name.mspId(), index);
    revoked.add(name);
    return publisher.publishUpdate(update);
  }

  private void submit(Bytes request) {
    if (settings.isReused()) {
      throw new IllegalStateException(
          "the next run would inherit a change to the channel: do not call withReuse(true)");
    }
    publisher.submit(request);
  }

  // ---- joining

  /** Assigns a name to a node that is about to join. */
  NodeAddresses nextName(String mspId) {
    NodeAddresses name = names.next(mspId, each -> isInUse(each) || revoked.contains(each));
    containers.remove(name);
    Optional.ofNullable(outside.remove(name)).ifPresent(EmbeddedMember::close);
    return name;
  }

  private boolean isInUse(NodeAddresses name) {
    GenericContainer<?> container = containers.get(name);
    EmbeddedMember member = outside.get(name);
    return (container != null && container.getContainerId() != null)
        || (member != null && member.settings().isInUse());
  }

  /** Adds a Hearsay node without starting it. */
  HearsayContainer newNode(NodeAddresses node) {
    HearsayContainer container = add(node, new HearsayContainer(image));
    settings.commonCustomizer.accept(container);
    settings.changes.getOrDefault(node.name(), unchanged -> {}).accept(container);
    return container;
  }

  /** Returns whether the identity keys use an algorithm that Fabric does not support. */
  private boolean hasCustomAlgorithm() {
    return Scheme.of(algorithm).isEmpty();
  }

  /**
   * Installs all plugins, because a node must know a custom algorithm even if it was selected for
   * another node, and selects those that the node uses.
   */
  private void installPlugins(NodeAddresses node, HearsayContainer container, Enrollment changes) {
    pluginJars.forEach((path, jar) -> container.withCopyToContainer(jar, path));
    Map<String, String> selection = Plugin.selection(settings.pluginsOf(node.name()));
    if (hasCustomAlgorithm()) {
      selection.putIfAbsent(Plugin.Kind.CRYPTO.variable, algorithm.name());
    }
    selection.forEach(changes::set);
  }

  /** Adds a container of any kind without starting it. */
  <C extends GenericContainer<?>> C add(NodeAddresses node, C container) {
    NodeSetup setup = setupOf(node);
    Enrollment enrollment = enroll(node, container);
    if (container instanceof ApplicationContainer application) {
      prepare(node, application);
    }
    if (container instanceof NodeContainer<?> known) {
      known.named(node).join(setup, enrollment);
      // Podman copies the host's proxy settings into containers, but no proxy can reach the relay.
      List.of("HTTPS_PROXY", "https_proxy").forEach(variable -> enrollment.suggest(variable, ""));
    } else {
      setup.setVariables(enrollment);
      setup.copyFiles(enrollment);
    }
    if (container instanceof HearsayContainer hearsay) {
      installPlugins(node, hearsay, enrollment);
    }
    if (container instanceof FabricPeerContainer peer) {
      peer.setClientAccess(openToClients(node));
    }
    containers.put(node, container);
    return closer.register(container);
  }

  /** The relay knows each port under a name of its own, so faults do not affect the port. */
  private void prepare(NodeAddresses node, ApplicationContainer application) {
    if (application.isWriter) {
      publisher.handOver(node.name());
    }
    String prefix = node.name() + ":";
    application.ports.forEach(port -> control.place(prefix + port, node.containerName(), port));
    application.useImage(image);
    application.connect(
        port -> openTunnel(prefix + port), port -> control.isListening(prefix + port));
  }

  private Enrollment enroll(NodeAddresses node, GenericContainer<?> container) {
    Enrollment enrollment = Enrollment.of(container, node, settings.network());
    Optional.ofNullable(settings.startupTimeout).ifPresent(enrollment::suggestStartupTimeout);
    settings.logConsumers.forEach(enrollment::forwardLog);
    control.place(node.name(), node.containerName(), node.ownPort());
    return enrollment;
  }

  private String openTunnel(String target) {
    try {
      ClientTunnel tunnel = ClientTunnel.open(control.address(), ClientTunnel.CLIENTS, target);
      InetSocketAddress local = closer.register(tunnel).address();
      return Endpoint.of(local.getAddress().getHostAddress(), local.getPort()).text();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open a tunnel to " + target, e);
    }
  }

  private ClientAccess openToClients(NodeAddresses node) {
    try {
      String address = openTunnel(node.name());
      clientAddresses.put(address, node.name());
      return new ClientAccess(
          address, keys.of(node).tlsFolder().resolve("ca.crt"), keys.clientOf(node));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot prepare " + node.name() + " for clients", e);
    }
  }

  /** Adds a member that runs on the test host. */
  EmbeddedMember newMember(NodeAddresses node) {
    EmbeddedMember member =
        new EmbeddedMember(new MemberSettings(setupOf(node), control.address()), names);
    outside.put(node, member);
    return member;
  }

  /** Adds a member that runs on the test host, and returns a builder for its node. */
  NodeBuilder newBuilder(NodeAddresses node) {
    return newMember(node)
        .builder(settings.pluginsOf(node.name()), hasCustomAlgorithm() ? algorithm : null);
  }

  private NodeSetup setupOf(NodeAddresses node) {
    return new NodeSetup(
        node,
        keys.of(node),
        keys.organizationOf(node).admin(),
        names.planned().stream()
            .filter(other -> other.mspId().equals(node.mspId()) && !other.equals(node))
            .map(NodeAddresses::internalEndpoint)
            .toList(),
        channel,
        settings.orderer != null,
        settings.aliveInterval);
  }

  @Override
  public void close() {
    outside.values().forEach(closer::register);
    closer.close();
  }
}
