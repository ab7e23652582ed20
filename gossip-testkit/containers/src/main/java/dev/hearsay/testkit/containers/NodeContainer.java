// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import dev.hearsay.domain.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.ExecConfig;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.utility.DockerImageName;

/**
 * A node of a network in a container. After it was killed or shut down it keeps its files and can
 * be restarted; {@link #stop} removes the container for good.
 *
 * @param <S> the class of the node
 */
@InternalApi
public abstract class NodeContainer<S extends NodeContainer<S>> extends GenericContainer<S> {
  static final int METRICS_PORT = 9443;
  private static final int HTTP_TIMEOUT_MILLIS = 10_000;
  private static final int LAST_LINES = 20;

  private final DockerImageName image;
  private final String serving;
  private final List<Integer> ownPorts;
  private String name = "the node";
  private String mspId = "";
  private @Nullable InspectContainerResponse afterRestart;
  private String logOfFailedStart = "";
  private boolean running;
  private boolean wasStarted;

  /**
   * Creates a node that is not started yet.
   *
   * @param serving what the node logs when it begins to take part
   * @param ports those that the module asks, beside that of metrics
   */
  NodeContainer(DockerImageName image, String serving, Integer... ports) {
    super(image);
    this.image = image;
    this.serving = serving;
    this.ownPorts = Stream.concat(Stream.of(METRICS_PORT), Stream.of(ports)).toList();
    setExposedPorts(List.of());
    waitingFor(new LogLineWaitStrategy(serving).withStartupTimeout(NodeWait.TIMEOUT));
  }

  /** Sets the name and the organization that the node has in a network. */
  final S named(RelayedNode node) {
    name = node.name();
    mspId = node.mspId();
    return self();
  }

  /** The name of the node in its network, such as {@code peer0.org1}. */
  public final String getNodeName() {
    return name;
  }

  final String mspId() {
    return mspId;
  }

  /** For nodes that get their keys in no other way than from a network, by this method of it. */
  final void requireNetwork(String method) {
    if (mspId.isEmpty()) {
      throw new IllegalStateException(
          "this container has no keys: give it to HearsayNetwork.%s, and start the network"
              .formatted(method));
    }
  }

  /** Gives the node, before it is started, what it needs to join a network. */
  abstract void join(Membership place);

  /** Exposes further ports; those that the module needs always are. */
  @Override
  public void setExposedPorts(List<Integer> ports) {
    super.setExposedPorts(Stream.concat(ownPorts.stream(), ports.stream()).distinct().toList());
  }

  // ---- starting --------------------------------------------------------------------------------

  /**
   * Starts the node, and waits until it serves.
   *
   * @throws IllegalStateException if there is no container engine, or no image of the node
   * @throws ContainerLaunchException if the node does not start; the message has the end of its log
   */
  @Override
  public void start() {
    ContainerEngine.requireImage(image);
    try {
      super.start();
    } catch (ContainerLaunchException e) {
      throw new ContainerLaunchException(
          "%s does not start (%s); its last log lines:%n%s"
              .formatted(name, firstCause(e).getMessage(), logOfFailedStart),
          e);
    }
  }

  /** The innermost exception that says why a start has failed. */
  private static Throwable firstCause(Throwable failure) {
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

  /** Lets a node that serves join the channel, if it does not by itself. */
  void joinChannel() {}

  /** Testcontainers removes a container that does not start. */
  @Override
  protected void containerIsStopping(InspectContainerResponse containerInfo) {
    if (!wasStarted) {
      logOfFailedStart = lastLines();
    }
  }

  @Override
  protected void containerIsStopped(InspectContainerResponse containerInfo) {
    running = false;
    wasStarted = false;
    afterRestart = null;
  }

  /** A restarted container has other ports on this machine than Testcontainers knows. */
  @Override
  public InspectContainerResponse getContainerInfo() {
    return afterRestart == null ? super.getContainerInfo() : afterRestart;
  }

  /** The last lines that the node logged, without the indented ones of stack traces. */
  final String lastLines() {
    List<String> lines = getLogs().lines().filter(line -> !line.startsWith("\t")).toList();
    return String.join(
        System.lineSeparator(),
        lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
  }

  /** How the process ended; empty if it runs. */
  final Optional<String> end() {
    InspectContainerResponse.ContainerState state = getCurrentContainerInfo().getState();
    return Boolean.TRUE.equals(state.getRunning())
        ? Optional.empty()
        : Optional.of("has ended with exit code " + state.getExitCodeLong());
  }

  // ---- stopping and starting -------------------------------------------------------------------

  /** Whether the node was started and is not killed, shut down or paused. */
  public boolean takesPart() {
    return running;
  }

  /** Kills the process, so that the node cannot close its connections. */
  public void kill() {
    String id = idIf(State.RUNNING, State.PAUSED);
    running = false;
    getDockerClient().killContainerCmd(id).exec();
  }

  /** Asks the process to end, and waits until it has. */
  public void shutDown() {
    String id = idIf(State.RUNNING, State.PAUSED);
    running = false;
    getDockerClient().stopContainerCmd(id).exec();
  }

  /** Starts a node that was killed or shut down, and waits until it serves. */
  public void restart() {
    String id = idIf(State.ENDED);
    int startsBefore = loggedStarts();
    long linesBefore = getLogs().chars().filter(character -> character == '\n').count();
    getDockerClient().startContainerCmd(id).exec();
    getLogConsumers().forEach(consumer -> followOutput(skipping(linesBefore, consumer)));
    NodeWait.until(
        List.of(this),
        ignored ->
            loggedStarts() > startsBefore ? Optional.empty() : Optional.of("does not serve again"));
    afterRestart = getCurrentContainerInfo();
    running = true;
  }

  private int loggedStarts() {
    return (int) getLogs().lines().filter(line -> line.contains(serving)).count();
  }

  /** A log is followed from its beginning, and only until its process ends. */
  private static Consumer<OutputFrame> skipping(long lines, Consumer<OutputFrame> consumer) {
    AtomicLong seen = new AtomicLong();
    return line -> {
      if (seen.incrementAndGet() > lines) {
        consumer.accept(line);
      }
    };
  }

  /** What a container can be, and how a test goes on from there. */
  private enum State {
    ABSENT("has no container: call start()"),
    RUNNING("is running: call kill(), shutDown() or pause() first"),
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

  /** The engine would name neither the node nor what to do. */
  private String idIf(State... permitted) {
    State state = state();
    if (!List.of(permitted).contains(state)) {
      throw new IllegalStateException(name + " " + state.text);
    }
    return getContainerId();
  }

  /** Suspends the process. Its connections stay open. */
  public void pause() {
    String id = idIf(State.RUNNING);
    running = false;
    getDockerClient().pauseContainerCmd(id).exec();
  }

  /** Continues a paused process. */
  public void resume() {
    getDockerClient().unpauseContainerCmd(idIf(State.PAUSED)).exec();
    running = true;
  }

  /** Lets the node take part, whatever keeps it from that. */
  void recover() {
    switch (state()) {
      case ABSENT -> start();
      case PAUSED -> resume();
      // one that has ended by itself is to be reported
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
   * Returns how many blocks of a channel the node has, including the genesis block.
   *
   * @throws IOException if the node does not respond
   */
  public abstract long height(String channel) throws IOException;

  /**
   * Returns how the living members that this node knows differ from those that it can reach, as a
   * text that follows its name; empty if they do not. Members that are not of the network do not
   * count.
   *
   * @param reachable the names of those that it can reach
   * @param network the names of all nodes of the network
   * @throws IOException if the node does not respond
   */
  abstract Optional<String> compareMembers(Set<String> reachable, Set<String> network)
      throws IOException;

  /**
   * Returns the value of a metric, or 0 if the node has no such series.
   *
   * @param series name and labels as Prometheus writes them
   * @throws IOException if the node does not respond
   */
  public double metric(String series) throws IOException {
    return metrics(series + " ").findFirst().orElse(0);
  }

  /** The values of all series whose text begins like this. */
  final DoubleStream metrics(String beginning) throws IOException {
    return response(connect(METRICS_PORT, "/metrics"))
        .lines()
        .filter(line -> line.startsWith(beginning))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
  }

  /**
   * Runs a command in the container.
   *
   * @throws UncheckedIOException if it cannot be run
   */
  final ExecResult execute(Map<String, String> variables, List<String> command) {
    var ignored = idIf(State.RUNNING);
    try {
      return execInContainer(
          ExecConfig.builder().command(command.toArray(String[]::new)).envVars(variables).build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + name + " ran " + command, e);
    }
  }

  // ---- HTTP ------------------------------------------------------------------------------------

  final HttpURLConnection connect(int port, String path) throws IOException {
    URI address = URI.create("http://" + getHost() + ":" + currentPort(port) + path);
    HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
    connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
    connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
    return connection;
  }

  /** Asks the engine, since the process may have ended. */
  final int currentPort(int port) throws IOException {
    State state = state();
    if (state != State.RUNNING) {
      throw new IOException(name + " " + state.text);
    }
    Map<ExposedPort, Ports.Binding[]> ports =
        getCurrentContainerInfo().getNetworkSettings().getPorts().getBindings();
    Ports.Binding[] bindings = ports.get(ExposedPort.tcp(port));
    if (bindings == null || bindings.length == 0) {
      throw new IOException(name + " is not running");
    }
    return Integer.parseInt(bindings[0].getHostPortSpec());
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
