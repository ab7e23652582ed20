// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.ExecConfig;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * A network node in a container. A node that was killed or shut down keeps its files and can be
 * restarted. {@link #stop} removes the container permanently.
 *
 * @param <S> the concrete container type
 */
@InternalApi
public abstract class NodeContainer<S extends NodeContainer<S>> extends GenericContainer<S> {
  static final int METRICS_PORT = 9443;
  private static final int HTTP_TIMEOUT_MILLIS = 10_000;
  private static final int LAST_LINES = 20;

  private final String serving;
  private final List<Integer> ownPorts;
  private DockerImageName image;
  private String name = "the node";
  private String mspId = "";
  private @Nullable InspectContainerResponse afterRestart;
  private String startupFailureLog = "";
  private volatile boolean running;
  private boolean wasStarted;

  /**
   * Creates a node without starting it.
   *
   * @param serving the text that the node logs when it starts serving, or an empty string
   * @param ports the ports that this module connects to, in addition to the metrics port
   */
  NodeContainer(DockerImageName image, String serving, Integer... ports) {
    super(image);
    this.image = image;
    this.serving = serving;
    this.ownPorts = Stream.concat(Stream.of(METRICS_PORT), Stream.of(ports)).toList();
    setExposedPorts(List.of());
    waitingFor(
        new ServingWaitStrategy(serving, _ -> closedPort()).withStartupTimeout(NodeWait.TIMEOUT));
  }

  final void useImage(DockerImageName other) {
    image = other;
    setDockerImageName(other.asCanonicalNameString());
  }

  /** Sets the node's name and organization within a network. */
  final S named(NodeAddresses node) {
    name = node.name();
    mspId = node.mspId();
    return self();
  }

  /** Returns the node's name within its network, such as {@code peer0.org1}. */
  public final String getNodeName() {
    return name;
  }

  final String mspId() {
    return mspId;
  }

  /**
   * Checks that the node was added to a network. This check is for nodes that can get their keys
   * only from a network. The error message tells the user to call the given method on the network.
   */
  final void requireNetwork(String method) {
    if (mspId.isEmpty()) {
      throw new IllegalStateException(
          "this container has no keys: pass it to HearsayNetwork.%s, and start the network"
              .formatted(method));
    }
  }

  /** Configures the node to join a network. Called before the node starts. */
  abstract void join(NodeSetup setup, Enrollment enrollment);

  /** Exposes additional ports. The ports that this module needs are always exposed. */
  @Override
  public void setExposedPorts(List<Integer> ports) {
    super.setExposedPorts(Stream.concat(ownPorts.stream(), ports.stream()).distinct().toList());
  }

  /** Returns false for a port of this module that the test has disabled or moved. */
  boolean listensOn(int port) {
    return true;
  }

  /** Describes a port at which the test cannot reach the node yet. */
  Optional<String> closedPort() {
    return PublishedPorts.of(this).firstProblem(ownPorts, this::listensOn);
  }

  /** Copies a file into the container, even if its target is in a Fabric image's volume. */
  @Override
  public void copyFileToContainer(Transferable file, String target) {
    if (FabricVolume.contains(this, target)) {
      FabricVolume.copy(this, file, target);
    } else {
      super.copyFileToContainer(file, target);
    }
  }

  // ---- starting --------------------------------------------------------------------------------

  /**
   * Starts the node and waits until it is serving.
   *
   * @throws IllegalStateException if no container runtime is available, the node image is missing,
   *     or this thread is interrupted
   * @throws ContainerLaunchException if the node fails to start; the message includes its last log
   *     lines
   */
  @Override
  public void start() {
    Waiting.requireNotInterrupted("starting " + name);
    try {
      ContainerEngine.requireImage(image);
      super.start();
    } catch (RuntimeException e) {
      throw startupFailure(e);
    }
  }

  private RuntimeException startupFailure(RuntimeException failure) {
    if (Waiting.isInterrupt(failure)) {
      // Testcontainers cannot remove the container while the interrupt status is set.
      var _ = Thread.interrupted();
      stop();
      return Waiting.interrupted("starting " + name, failure);
    }
    return failure instanceof ContainerLaunchException
        ? new ContainerLaunchException(
            "%s failed to start (%s); its last log lines:%n%s"
                .formatted(name, rootCause(failure).getMessage(), startupFailureLog),
            failure)
        : failure;
  }

  /** Returns the innermost exception that explains why startup failed. */
  private static Throwable rootCause(Throwable failure) {
    Throwable reason = failure;
    while (reason.getCause() != null && !(reason.getCause() instanceof ConditionTimeoutException)) {
      reason = reason.getCause();
    }
    return reason;
  }

  @Override
  protected void containerIsStarted(InspectContainerResponse containerInfo, boolean reused) {
    if (!reused) {
      joinChannel();
    }
    running = true;
    wasStarted = true;
  }

  /**
   * Joins the channel once the node is serving. Overridden for nodes that do not join
   * automatically.
   */
  void joinChannel() {}

  /** Saves the log, because Testcontainers removes a container that fails to start. */
  @Override
  protected void containerIsStopping(InspectContainerResponse containerInfo) {
    if (!wasStarted) {
      startupFailureLog = lastLines();
    }
    leave();
  }

  @Override
  protected void containerIsStopped(InspectContainerResponse containerInfo) {
    wasStarted = false;
    afterRestart = null;
  }

  /**
   * Returns the container information. A restart changes the mapped ports, so after a restart this
   * method returns fresh information instead of the copy that Testcontainers cached.
   */
  @Override
  public InspectContainerResponse getContainerInfo() {
    return afterRestart == null ? super.getContainerInfo() : afterRestart;
  }

  /** Returns the node's last log lines, omitting the indented lines of stack traces. */
  String lastLines() {
    List<String> lines = getLogs().lines().filter(line -> !line.startsWith("\t")).toList();
    return String.join(
        System.lineSeparator(),
        lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
  }

  /** Describes how the process exited, or returns empty if it is still running. */
  final Optional<String> end() {
    InspectContainerResponse.ContainerState state = getCurrentContainerInfo().getState();
    return Boolean.TRUE.equals(state.getRunning())
        ? Optional.empty()
        : Optional.of("has exited with code " + state.getExitCodeLong());
  }

  // ---- stopping and starting -------------------------------------------------------------------

  /** Returns whether the node has been started and is not currently killed, shut down or paused. */
  public boolean takesPart() {
    return running;
  }

  private void leave() {
    // The other nodes know this node by its PKI-ID, which it cannot report once it has stopped.
    var _ = pkiId();
    running = false;
  }

  /** Kills the process without giving the node a chance to close its connections. */
  public void kill() {
    String id = requireState(State.RUNNING, State.PAUSED);
    leave();
    getDockerClient().killContainerCmd(id).exec();
  }

  /** Shuts the process down gracefully and waits for it to exit. */
  public void shutDown() {
    String id = requireState(State.RUNNING, State.PAUSED);
    leave();
    if (state() == State.PAUSED) {
      // Unlike Docker, Podman refuses to stop a paused container.
      getDockerClient().unpauseContainerCmd(id).exec();
    }
    getDockerClient().stopContainerCmd(id).exec();
  }

  /** Restarts a node that was killed or shut down, and waits until it is serving. */
  public void restart() {
    String id = requireState(State.ENDED);
    int startsBefore = loggedStarts();
    long linesBefore = getLogs().chars().filter(character -> character == '\n').count();
    getDockerClient().startContainerCmd(id).exec();
    getLogConsumers().forEach(consumer -> followOutput(skipping(linesBefore, consumer)));
    NodeWait.until(
        List.of(this),
        _ ->
            serving.isEmpty() || loggedStarts() > startsBefore
                ? closedPort().map("is running, but "::concat)
                : Optional.of("has not resumed serving"));
    afterRestart = getCurrentContainerInfo();
    running = true;
  }

  private int loggedStarts() {
    return (int) getLogs().lines().filter(line -> line.contains(serving)).count();
  }

  /**
   * Wraps a log consumer so that the consumer does not receive the same lines twice. A log stream
   * ends when the process exits, and a new stream always starts from the beginning of the log.
   */
  private static Consumer<OutputFrame> skipping(long lines, Consumer<OutputFrame> consumer) {
    AtomicLong seen = new AtomicLong();
    return line -> {
      if (seen.incrementAndGet() > lines) {
        consumer.accept(line);
      }
    };
  }

  /** The states of a container, each with a hint about which method the test should call next. */
  private enum State {
    ABSENT("has no container: call start()"),
    RUNNING("is running: call kill() or shutDown() before restart(), or pause() before resume()"),
    PAUSED("is paused: call resume()"),
    ENDED("is not running: call restart()");

    private final String text;

    State(String text) {
      this.text = text;
    }
  }

  private State state() {
    if (getContainerId() == null) {
      return State.ABSENT;
    }
    InspectContainerResponse.ContainerState state = getCurrentContainerInfo().getState();
    if (Boolean.TRUE.equals(state.getPaused())) {
      return State.PAUSED;
    }
    return Boolean.TRUE.equals(state.getRunning()) ? State.RUNNING : State.ENDED;
  }

  /**
   * Returns the container ID, or throws if the container is not in one of the permitted states.
   * Docker's own error message would not name the node or explain how to fix the problem.
   */
  private String requireState(State... permitted) {
    State state = state();
    if (!List.of(permitted).contains(state)) {
      throw new IllegalStateException(name + " " + state.text);
    }
    return getContainerId();
  }

  /** Suspends the process. Its connections stay open. */
  public void pause() {
    String id = requireState(State.RUNNING);
    leave();
    getDockerClient().pauseContainerCmd(id).exec();
  }

  /** Resumes a paused process. */
  public void resume() {
    getDockerClient().unpauseContainerCmd(requireState(State.PAUSED)).exec();
    running = true;
  }

  /** Brings the node back by starting, resuming or restarting it as needed. */
  void recover() {
    switch (state()) {
      case ABSENT -> start();
      case PAUSED -> resume();
      // A node that exited on its own is not restarted, so that the failure is reported.
      case ENDED -> {
        if (!running) {
          restart();
        }
      }
      case RUNNING -> {}
    }
  }

  // ---- state -----------------------------------------------------------------------------------

  /**
   * Returns the number of blocks that the node has in the given channel, including the genesis
   * block.
   *
   * @throws IllegalArgumentException if the node is a peer that does not have that channel
   * @throws IOException if the node does not respond
   */
  public abstract long height(String channel) throws IOException;

  /**
   * Returns the PKI-ID that the node has or last had, or empty if the node has none or has never
   * reported one. A name would not do, because a crypto adapter does not have to provide names.
   */
  Optional<PkiId> pkiId() {
    return Optional.empty();
  }

  /**
   * Compares the members that this node considers alive with the members it can reach, ignoring
   * members outside the network. Returns empty if they match, or if the node lists no members.
   * Otherwise, returns a description of the difference, worded so that it can be appended to the
   * node's name.
   *
   * @param reachable the names of the nodes that this node can reach
   * @param network the names of all nodes in the network, by PKI-ID
   * @throws IOException if the node does not respond
   */
  Optional<String> compareMembers(Set<String> reachable, Map<PkiId, String> network)
      throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the name or endpoint of the member that this node considers its organization's leader
   * in a channel, or empty if this node knows of no leader.
   *
   * @throws IOException if the node does not respond
   */
  Optional<String> leader(String channel) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the value of a metric.
   *
   * @param series the metric name and labels, exactly as in the Prometheus text format, such as
   *     {@code gossip_state_height{channel="mychannel"}}
   * @throws IllegalArgumentException if the node has no such series; the message lists similar ones
   * @throws IOException if the node does not respond
   */
  public double metric(String series) throws IOException {
    Scrape scrape = scrape();
    OptionalDouble value = scrape.find(series);
    if (value.isEmpty() && !isExpected(series, scrape)) {
      throw new IllegalArgumentException(
          "%s has no series %s; the closest are %s. For a series that appears later, use findMetric"
              .formatted(name, series, scrape.closestTo(series)));
    }
    return value.orElse(0);
  }

  /**
   * Returns the value of a metric, or empty if the node has no such series. Fabric creates many
   * series only when their first event occurs.
   *
   * @param series the metric name and labels, as in {@link #metric}
   * @throws IOException if the node does not respond
   */
  public OptionalDouble findMetric(String series) throws IOException {
    return scrape().find(series);
  }

  /** Returns whether a missing series is known to be valid, so that its value is 0 for now. */
  boolean isExpected(String series, Scrape scrape) {
    return false;
  }

  final Scrape scrape() throws IOException {
    return Scrape.parse(response(connect(METRICS_PORT, "/metrics")));
  }

  /**
   * Reads a channel's height from a metric.
   *
   * @param configured the channels that the node joins at startup, whose height is 0 until then
   */
  final long height(String metric, String channel, Set<String> configured) throws IOException {
    OptionalDouble height = findMetric(Scrape.series(metric, channel));
    if (height.isEmpty() && !configured.contains(channel)) {
      throw noChannel(channel, configured);
    }
    return (long) height.orElse(0);
  }

  final IllegalArgumentException noChannel(String channel, Set<String> configured) {
    return new IllegalArgumentException(
        "%s has no channel '%s'; its channels are %s".formatted(name, channel, configured));
  }

  /**
   * Runs a command in the container.
   *
   * @throws UncheckedIOException if the command cannot be run
   */
  final ExecResult execute(Map<String, String> variables, List<String> command) {
    var _ = requireState(State.RUNNING);
    try {
      return execInContainer(
          ExecConfig.builder().command(command.toArray(String[]::new)).envVars(variables).build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw Waiting.interrupted(name + " ran " + command, e);
    }
  }

  // ---- HTTP ------------------------------------------------------------------------------------

  final HttpURLConnection connect(int port, String path) throws IOException {
    URI address = URI.create("http://" + getHost() + ":" + currentPort(port) + path);
    HttpURLConnection connection =
        (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
    connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
    return connection;
  }

  /** Returns the mapped port. Queries Docker each time, because the process may have exited. */
  final int currentPort(int port) throws IOException {
    State state = state();
    if (state != State.RUNNING) {
      throw new IOException(name + " " + state.text);
    }
    return PublishedPorts.of(this).mapped(port);
  }

  static String response(HttpURLConnection connection) throws IOException {
    boolean ok = connection.getResponseCode() / 100 == 2;
    try (InputStream in = ok ? connection.getInputStream() : connection.getErrorStream()) {
      String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
      if (!ok) {
        throw new IOException(
            "%s returned status %s: %s"
                .formatted(connection.getURL(), connection.getResponseCode(), text));
      }
      return text;
    }
  }
}
