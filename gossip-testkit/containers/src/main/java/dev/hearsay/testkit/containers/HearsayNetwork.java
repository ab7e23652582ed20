// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.provider.NamedProvider;
import dev.hearsay.testkit.containers.relay.ClientTunnel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.utility.DockerImageName;

/**
 * A network of containerized nodes from one or more organizations that share a channel.
 *
 * <pre>{@code
 * @Container
 * static HearsayNetwork network =
 *     new HearsayNetwork().withOrganization("Org1MSP", 3).withOrganization("Org2MSP", 3);
 * }</pre>
 *
 * <p>All connections between nodes go through a relay, which runs in its own container and can
 * block or delay them. The {@code with} methods throw an {@link IllegalStateException} if the
 * network is running, and most other methods throw one if it is not. A method that waits also
 * throws one if its thread is interrupted, and leaves the interrupt status set. This class is not
 * thread-safe.
 */
public final class HearsayNetwork implements Startable, AutoCloseable {
  private static final int PAYLOAD_BYTES = 1024;
  private static final String STARTING = "starting the network";

  private final NetworkSettings settings = new NetworkSettings();
  private @Nullable RunningNetwork running;

  /**
   * Creates a network whose nodes run the same Hearsay version as this test kit. See {@link
   * HearsayImage#local}.
   */
  public HearsayNetwork() {}

  /** Creates a network whose nodes run the Hearsay image with the given name. */
  public HearsayNetwork(String image) {
    this(DockerImageName.parse(image));
  }

  /** Creates a network whose nodes run the given Hearsay image. */
  public HearsayNetwork(DockerImageName image) {
    settings.image = image;
  }

  /** Returns a builder for a network whose nodes run {@code image}. */
  public static HearsayNetworkPlan of(String image) {
    return new HearsayNetworkPlan(image);
  }

  // ---- configuration ---------------------------------------------------------------------------

  private NetworkSettings planned() {
    if (running != null) {
      throw new IllegalStateException(
          "the network is already running: configure it before starting it, or add a node with"
              + " newMember or newNode");
    }
    return settings;
  }

  /**
   * Adds an organization, or adds more nodes to an existing one.
   *
   * @param mspId the MSP ID; for example, the nodes of {@code Org1MSP} are named {@code
   *     peer0.org1}, {@code peer1.org1} and so on
   * @param nodes the number of nodes, or 0 if all of the organization's members join later
   */
  public HearsayNetwork withOrganization(String mspId, int nodes) {
    OrganizationPlan checked = OrganizationPlan.of(mspId, nodes == 0 ? 1 : nodes);
    planned().organizations.add(checked.mspId());
    for (int i = 0; i < nodes; i++) {
      settings.peers.add(new NetworkSettings.Peer(mspId, null));
    }
    return this;
  }

  /**
   * Generates the keys of an organization that is not in the channel until you call {@link
   * #addOrganization}. Add its members afterward, with {@link #newNode} or {@code newMember}.
   */
  public HearsayNetwork withLaterOrganization(String mspId) {
    withOrganization(mspId, 0);
    settings.laterOrganizations.add(mspId);
    return this;
  }

  /**
   * Adds your own container to an organization. The container starts with the network and gets the
   * organization's next node name. It can be an {@link ApplicationContainer}, a {@link
   * FabricPeerContainer} or any other program, as described in {@link #newMember(String,
   * GenericContainer)}.
   */
  public HearsayNetwork withPeer(String mspId, GenericContainer<?> peer) {
    withOrganization(mspId, 0);
    settings.peers.add(new NetworkSettings.Peer(mspId, peer));
    return this;
  }

  /**
   * Adds a Fabric orderer that creates the blocks. Each organization elects a leader to fetch the
   * blocks from it. Without an orderer, the test creates the blocks itself.
   */
  public HearsayNetwork withOrderer(FabricOrdererContainer orderer) {
    planned().orderer = orderer;
    return this;
  }

  /**
   * Runs the network's containers on your Docker network, which {@link #stop} does not close. The
   * default is the Docker network of a container that you pass to {@link #withPeer} or {@link
   * #withOrderer}, or a new one if those containers have none. Only one {@code HearsayNetwork} can
   * run on a Docker network at a time.
   *
   * @throws IllegalStateException if {@link #getNetwork} has already returned another Docker
   *     network
   */
  public HearsayNetwork withNetwork(Network network) {
    planned().setNetwork(network);
    return this;
  }

  /** Customizes the container of a Hearsay node, such as {@code peer0.org1}, before it starts. */
  public HearsayNetwork withNode(String name, Consumer<HearsayContainer> change) {
    planned().changes.merge(name, change, Consumer::andThen);
    return this;
  }

  /**
   * Customizes every Hearsay container that the network creates, including those from {@link
   * #newNode}. This customization is applied before any from {@link #withNode}.
   */
  public HearsayNetwork withEachNode(Consumer<HearsayContainer> change) {
    planned().commonCustomizer = settings.commonCustomizer.andThen(change);
    return this;
  }

  /**
   * Forwards the logs of all containers to {@code consumer}, prefixing each line with the node's
   * name.
   */
  public HearsayNetwork withLogConsumer(Consumer<OutputFrame> consumer) {
    planned().logConsumers.add(consumer);
    return this;
  }

  /** Sets the name of the channel that all nodes join; the default is {@code mychannel}. */
  public HearsayNetwork withChannelName(String name) {
    if (!ChannelId.of(name).isWellFormed()) {
      throw new IllegalArgumentException(
          "'%s' is not a valid channel name: use a lowercase letter followed by lowercase letters, digits, dots, and hyphens"
              .formatted(name));
    }
    planned().channel = name;
    return this;
  }

  /**
   * Sets the algorithm for identity keys. The default is the algorithm that the crypto plugins
   * expect, or else ECDSA on P-256. Either the image must support the algorithm, or a {@linkplain
   * #withPlugin plugin} must provide it.
   */
  public HearsayNetwork withAlgorithm(SignatureAlgorithm identities) {
    planned().chosenAlgorithm = identities;
    return this;
  }

  /**
   * Installs a plugin from the test's class path, and selects it for Hearsay nodes and for members
   * from {@link #newMember(String)}. The plugin can provide a crypto adapter, a signature
   * algorithm, a transport, a dissemination strategy, a metrics listener or, for containers only, a
   * private data store. Built-in providers, such as {@code TcpTransport}, work too.
   *
   * <p>The JAR or class directory that contains the provider is copied into the containers,
   * together with the other classes and resources of its source set. A transport must connect over
   * TCP to the address that it is given, and all members must use the same protocol. A later plugin
   * replaces an earlier one of the same kind, except for metrics listeners, and a plugin for
   * specific members takes precedence over one for all members.
   *
   * @param provider a public class with a public no-argument constructor; it does not have to be
   *     listed in {@code META-INF/services}
   * @param members the names of the members that use the plugin, such as {@code peer1.org1}, which
   *     may include members that join later; if there are none, all members use it
   * @throws IllegalArgumentException if a node could not load the class as a plugin
   */
  public HearsayNetwork withPlugin(Class<? extends NamedProvider> provider, String... members) {
    planned().plugins.add(new NetworkSettings.Selection(Plugin.of(provider), List.of(members)));
    return this;
  }

  /**
   * Installs the libraries that the {@linkplain #withPlugin plugins} need in addition to Hearsay's.
   *
   * @param classes one class from each JAR or class directory to copy into the containers
   */
  public HearsayNetwork withPluginLibraries(Class<?>... classes) {
    planned().pluginLibraries.addAll(List.of(classes));
    return this;
  }

  /**
   * Sets the heartbeat interval. The default is 1 s. A node is declared dead after five intervals
   * without a heartbeat.
   */
  public HearsayNetwork withAliveInterval(Duration interval) {
    if (interval.toMillis() < 1) {
      throw new IllegalArgumentException(
          "the alive interval is " + interval + ": it must be positive");
    }
    planned().aliveInterval = interval;
    return this;
  }

  /**
   * Sets how long a container may take to start, unless the container has its own timeout. The
   * default for nodes is two minutes.
   */
  public HearsayNetwork withStartupTimeout(Duration timeout) {
    planned().startupTimeout = timeout;
    return this;
  }

  /**
   * Sets whether the network is reused across runs. A reusable network that is not stopped outlives
   * the JVM, and the next run continues with the same containers, keys and blocks. As with any
   * container, {@code testcontainers.reuse.enable} must be set.
   *
   * <p>If an environment variable, a file or an image has changed, all containers are re-created.
   * If the organizations, nodes, channel or algorithm have changed, a separate network is created,
   * and the old one remains. A network on a Docker network from {@link Network#newNetwork} is never
   * reused.
   */
  public HearsayNetwork withReuse(boolean reuse) {
    planned().reuse = reuse;
    return this;
  }

  // ---- lifecycle -------------------------------------------------------------------------------

  /**
   * Starts the network and waits until all nodes are serving and have joined the channel. Does
   * nothing if the network is already running. If the startup fails or is interrupted, the
   * containers are removed.
   *
   * @throws IllegalArgumentException if {@link #withNode} or {@link #withPlugin} names a node that
   *     is not part of the network, or if one of your containers is running or is set up for
   *     another Docker network
   * @throws IllegalStateException if no container runtime is available or a node's image is missing
   * @throws ContainerLaunchException if a node fails to start; the message includes its last log
   *     lines
   */
  @Override
  public void start() {
    if (running != null) {
      return;
    }
    Waiting.requireNotInterrupted(STARTING);
    try {
      running = RunningNetwork.start(settings);
    } catch (RuntimeException e) {
      throw Waiting.isInterrupt(e) ? Waiting.interrupted(STARTING, e) : e;
    }
  }

  /** Removes all containers. Close any nodes embedded in the test process first. */
  @Override
  public void stop() {
    RunningNetwork ending = running;
    running = null;
    if (ending != null) {
      ending.close();
    }
  }

  @Override
  public void close() {
    stop();
  }

  private RunningNetwork running() {
    if (running == null) {
      throw new IllegalStateException(
          "the network is not running: call start(), or annotate it with @Container in a"
              + " @Testcontainers class");
    }
    return running;
  }

  // ---- nodes -----------------------------------------------------------------------------------

  /**
   * Returns the Hearsay node with the given name.
   *
   * @param name the node name, for example {@code peer0.org1} for the first node of Org1MSP
   */
  public HearsayContainer node(String name) {
    return nodes().stream()
        .filter(node -> node.getNodeName().equals(name))
        .findFirst()
        .orElseThrow(() ->
            names(running().nodes()).contains(name)
                ? new IllegalArgumentException(
                    name + " is a Fabric peer: use the container that you passed to the network")
                : NodeNames.unknown(name, names(nodes())));
  }

  /** Returns all Hearsay nodes in the order in which they were added. */
  public List<HearsayContainer> nodes() {
    return running().nodes().stream()
        .filter(HearsayContainer.class::isInstance)
        .map(HearsayContainer.class::cast)
        .toList();
  }

  /** Returns the Hearsay nodes of an organization. */
  public List<HearsayContainer> organization(String mspId) {
    running().names().requireOrganization(mspId);
    return nodes().stream().filter(node -> node.mspId().equals(mspId)).toList();
  }

  /** Returns the generated keys and certificates, along with the CAs that can issue more. */
  public GeneratedNetwork material() {
    return running().keys().planned();
  }

  // ---- joining a running network ---------------------------------------------------------------

  /**
   * Returns a builder for a node that runs in this process, such as a node embedded in the
   * application under test. Give the builder the channel's {@linkplain #getGenesisBlock genesis
   * block} and start the node:
   *
   * <pre>{@code
   * network.newMember("Org1MSP").channel(network.getGenesisBlock(), blocks::add).start()
   * }</pre>
   *
   * <p>The node has a certificate from the organization and the same timing settings as the other
   * nodes. Its connections go through the relay, so {@link #isolate} and {@link #slow} affect it
   * too. In each organization, at most eight nodes that joined after startup can run at the same
   * time, regardless of which method added them.
   *
   * <p>The node uses the network's {@linkplain #withPlugin plugins}. They are created by this
   * method, so the builder's TLS files and listen address do not affect a transport plugin.
   */
  public NodeBuilder newMember(String mspId) {
    return running().newBuilder(running().nextName(mspId));
  }

  /**
   * Returns the settings for a new in-process member as individual values, for an application that
   * configures its own node.
   */
  public MemberSettings newMemberSettings(String mspId) {
    return running().newMember(running().nextName(mspId)).settings();
  }

  /**
   * Prepares your own container so that it joins the network when it is started. The container gets
   * the environment variables of a Fabric peer. Its keys and the genesis block are copied to {@code
   * /etc/hyperledger/fabric}. Other members connect to the container on port 7051. Environment
   * variables and files that you have set on the container take precedence.
   *
   * @return the container, with its node name in the environment variable {@code CORE_PEER_ID}
   * @throws IllegalArgumentException if the container is running, or is set up for a Docker network
   *     other than {@link #getNetwork}
   */
  public <C extends GenericContainer<?>> C newMember(String mspId, C container) {
    return running().add(running().nextName(mspId), container);
  }

  /**
   * Adds a Hearsay node that runs in a container. The node joins the network when you start the
   * container and leaves when you stop the container.
   */
  public HearsayContainer newNode(String mspId) {
    return running().newNode(running().nextName(mspId));
  }

  /** Returns the file that contains the channel's genesis block. */
  public Path getGenesisBlock() {
    return running().channel().genesisBlock();
  }

  /**
   * Returns the file with the block that an organization's new members join with, and that their
   * containers get. For a {@linkplain #withLaterOrganization later organization}, it is the last
   * configuration block that the network has created. It is the genesis block for other
   * organizations, and if an orderer or your application creates the blocks.
   */
  public Path getJoinBlock(String mspId) {
    running().names().requireOrganization(mspId);
    return running().channel().joinBlock(mspId);
  }

  /**
   * Returns the Docker network that all containers share. On that network, each node is reachable
   * by its name, such as {@code peer0.org1}. You can call this method, and start other containers
   * on the Docker network, before this network starts.
   */
  public Network getNetwork() {
    return settings.network();
  }

  /**
   * Returns the orderer's address, as {@code host:port}, for clients in this process. Clients in
   * containers use {@code orderer0.orderer:7050}. Partitions and delays affect neither address.
   *
   * @throws IllegalStateException if the network has no orderer
   */
  public String getOrdererAddress() {
    if (running().orderer().isEmpty()) {
      throw new IllegalStateException("the network has no orderer: add one with withOrderer");
    }
    return running().ordererAddress();
  }

  /** Returns a PEM file with the certificate of the orderer's TLS CA. */
  public Path getOrdererTlsAuthority() {
    return running().channel().tlsAuthority();
  }

  // ---- membership and blocks -------------------------------------------------------------------

  /**
   * Waits until every running node has discovered all the running nodes that it can reach. Only
   * Hearsay nodes and Fabric peers in containers are considered; other members are ignored. Fails
   * after two minutes, or as soon as a node's process has exited. The failure message includes the
   * last log lines of the affected nodes.
   *
   * <p>Fabric peers report only how many members they know, so this method does not wait for them
   * to notice that a member is gone.
   */
  public void awaitMembership() {
    NodeWait.untilEachRound(
        runningNodes(),
        () -> {
          // A node's PKI-ID changes when its certificate is renewed.
          Map<PkiId, String> names = namesByPkiId();
          return node -> node.compareMembers(reachableFrom(node), names);
        });
  }

  private Map<PkiId, String> namesByPkiId() {
    Map<PkiId, String> names = new HashMap<>();
    running()
        .admittedNodes()
        .forEach(node -> node.pkiId().ifPresent(id -> names.put(id, node.getNodeName())));
    return names;
  }

  private List<NodeContainer<?>> runningNodes() {
    return running().admittedNodes().stream().filter(NodeContainer::takesPart).toList();
  }

  private Set<String> reachableFrom(NodeContainer<?> node) {
    String name = node.getNodeName();
    return names(runningNodes()).stream()
        .filter(other -> !other.equals(name))
        .filter(other -> !running().isBlocked(name, other))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the name of the member that leads an organization in the channel, to pass to {@link
   * #node} or {@link #isolate}. With an orderer, this method waits up to two minutes until the
   * organization's nodes know exactly one leader that is running and can reach the orderer. That
   * leader can also be a Fabric peer or your application. Without an orderer, the leader is the
   * node to which {@link #publish(int)} gives the organization's blocks.
   *
   * @throws IllegalArgumentException if there is no such organization
   * @throws IllegalStateException if all of the organization's Hearsay nodes, and with an orderer
   *     also its Fabric peers, are stopped or isolated. Your application may be the leader then,
   *     but the network cannot ask it.
   */
  public String leader(String mspId) {
    running().names().requireOrganization(mspId);
    if (running().orderer().isPresent()) {
      return ElectedLeader.await(running(), mspId);
    }
    return running()
        .publisher()
        .leader(mspId)
        .map(NodeContainer::getNodeName)
        .orElseThrow(() ->
            new IllegalStateException(
                mspId
                    + " has no leader, because all of its Hearsay nodes are stopped or isolated"));
  }

  /**
   * Publishes new blocks. Without an orderer, the blocks are given to one Hearsay node in each
   * organization, because nodes push blocks only within their own organization. That node also
   * receives any earlier blocks that it is missing. It is the first running node that is not
   * {@linkplain #isolate isolated}, on the largest side of any partition. If all of an
   * organization's running nodes are isolated, a warning is logged, and {@link #heal} delivers the
   * blocks.
   */
  public void publish(int blocks) {
    running().publisher().publish(randomPayloads(blocks));
  }

  /** Publishes one block whose transaction has the given text as its payload. */
  public void publish(String payload) {
    running().publisher().publish(List.of(Bytes.utf8(payload)));
  }

  /**
   * Publishes new blocks through the given nodes.
   *
   * @throws IllegalStateException if the network has an orderer, because nodes then get their
   *     blocks from it
   */
  public void publish(int blocks, List<HearsayContainer> through) {
    running().publisher().publish(randomPayloads(blocks), through);
  }

  /**
   * Publishes one block with the given payload through the given nodes.
   *
   * @throws IllegalStateException if the network has an orderer
   */
  public void publish(String payload, List<HearsayContainer> through) {
    running().publisher().publish(List.of(Bytes.utf8(payload)), through);
  }

  private static List<Bytes> randomPayloads(int count) {
    if (count < 0) {
      throw new IllegalArgumentException("cannot publish " + count + " blocks");
    }
    return Collections.nCopies(count, ChannelOrderer.randomBytes(PAYLOAD_BYTES));
  }

  /**
   * Waits until every running node has all published blocks. Fails in the same way as {@link
   * #awaitMembership}. If {@linkplain ApplicationContainer#asWriter your application is the
   * writer}, only the blocks that one of the nodes already has count.
   */
  public void awaitBlocks() {
    long published = running().publisher().height();
    NodeWait.until(
        runningNodes(),
        node -> {
          long height = node.height(settings.channel);
          return height >= published
              ? Optional.empty()
              : Optional.of("has height %s instead of %s".formatted(height, published));
        });
  }

  /**
   * Restores the network to a healthy state so that tests can share it. This method removes all
   * partitions and delays, resumes or starts every node and {@link ApplicationContainer} that is
   * not running, and waits until all nodes have discovered each other and have all blocks. A node
   * that joined after startup and was then stopped is not restarted. Changes to the channel are not
   * undone.
   */
  public void recover() {
    heal();
    running().orderer().ifPresent(NodeContainer::recover);
    running().members().stream()
        .filter(member -> running().isAdmitted(member.getNodeName()))
        .forEach(NodeContainer::recover);
    awaitMembership();
    running().publisher().deliverMissingBlocks();
    awaitBlocks();
  }

  // ---- changing the channel
  // ----------------------------------------------------------------------

  /**
   * Revokes a member's certificate with a configuration update, which all administrators sign. The
   * update is published like any other block, with or without an orderer. The member keeps running,
   * but {@code publish}, {@link #leader}, {@link #recover} and the {@code await} methods no longer
   * use it, and no new member gets its name.
   *
   * <p>If {@linkplain ApplicationContainer#asWriter your application is the writer}, the network
   * publishes nothing. Hand each update to the application, in order.
   *
   * @param member the member's name or endpoint, as in {@link #isolate}
   * @return the update, which a writer passes to {@code BlockMaker.configuring}
   * @throws IllegalArgumentException if the channel has no such member
   * @throws IllegalStateException if the network is {@linkplain #withReuse reused}
   */
  public Bytes revoke(String member) {
    return running().revoke(member);
  }

  /**
   * Removes an organization from the channel, in the same way as {@link #revoke} removes a member.
   *
   * @throws IllegalArgumentException if the channel has no such organization, or no other one
   */
  public Bytes removeOrganization(String mspId) {
    return running().publisher().publishUpdate(running().channel().updates().remove(mspId));
  }

  /**
   * Adds a {@linkplain #withLaterOrganization later} or a removed organization to the channel,
   * without any earlier revocations. The update is published or returned as in {@link #revoke}.
   *
   * @throws IllegalArgumentException if the network has no such organization, or the channel
   *     already has it
   * @throws IllegalStateException if a removed organization has nodes, and the network has no
   *     orderer from which they could learn of the update
   */
  public Bytes addOrganization(String mspId) {
    return running().addOrganization(mspId);
  }

  // ---- connections -----------------------------------------------------------------------------

  /**
   * Blocks all connections between two groups of nodes. A member that is in neither group can still
   * reach both and forwards messages between them. Use {@link #isolate} to cut a group off
   * completely.
   */
  public void partition(Collection<HearsayContainer> one, Collection<HearsayContainer> other) {
    running().connections().interrupt(find(one), find(other));
  }

  /**
   * Blocks all connections between a group of nodes and the given members, such as your
   * application's node. The members are identified as in {@link #isolate}. A member that is on
   * neither side can still reach both.
   */
  public void partition(Collection<HearsayContainer> nodes, String member, String... others) {
    List<String> members = find(Stream.concat(Stream.of(member), Stream.of(others)));
    running().connections().interrupt(find(nodes), members);
  }

  /**
   * Blocks all connections between a group of members and the rest of the network. An isolated
   * Fabric peer is also cut off from its clients.
   *
   * @param group the members' names or endpoints, such as {@code peer0.org1}, {@code
   *     orderer0.orderer}, {@link EmbeddedNode#endpoint()} or {@link
   *     FabricPeerContainer#getAddress()}
   */
  public void isolate(String... group) {
    List<String> inside = find(Stream.of(group));
    List<String> rest = allNames().stream().filter(name -> !inside.contains(name)).toList();
    running().connections().interrupt(inside, rest);
  }

  /**
   * Removes all partitions and delays, and delivers the blocks that {@link #publish(int)} held
   * back.
   */
  public void heal() {
    running().connections().heal();
    running().publisher().deliverAfterHealing();
  }

  /**
   * Delays all connections of the given nodes, or of all members if no node is given.
   *
   * @param latency the delay in each direction
   * @param loss the fraction of packets that are lost and retransmitted by TCP, from 0 to 1
   */
  public void slow(Duration latency, double loss, HearsayContainer... slowed) {
    List<String> some = slowed.length == 0 ? allNames() : find(List.of(slowed));
    running().connections().delay(some, allNames(), latency, loss);
  }

  /** Delays all connections of the given members, which are identified as in {@link #isolate}. */
  public void slow(Duration latency, double loss, String member, String... others) {
    List<String> some = find(Stream.concat(Stream.of(member), Stream.of(others)));
    running().connections().delay(some, allNames(), latency, loss);
  }

  private static List<String> names(Collection<? extends NodeContainer<?>> nodes) {
    return nodes.stream().map(NodeContainer::getNodeName).toList();
  }

  /** Returns the names of all members, plus the name that stands for the Fabric peers' clients. */
  private List<String> allNames() {
    return Stream.concat(
            running().names().all().stream().map(NodeAddresses::name),
            Stream.of(ClientTunnel.CLIENTS))
        .toList();
  }

  private List<String> find(Collection<HearsayContainer> nodes) {
    return nodes.stream().map(running()::find).toList();
  }

  private List<String> find(Stream<String> namesOrEndpoints) {
    return namesOrEndpoints.map(running()::find).toList();
  }
}
