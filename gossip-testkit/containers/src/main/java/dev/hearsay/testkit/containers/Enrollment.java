// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.core.CreateContainerCmdModifier;
import org.testcontainers.utility.MountableFile;

/**
 * The changes that a network makes to a member's container. Whatever the test has set on the
 * container takes precedence, or is refused if the member could not work with it.
 *
 * <p>The enrollment is stored among the container's command modifiers. If the container later joins
 * again, under another name or in another network, the earlier changes are undone, so that they are
 * not mistaken for the test's own settings.
 */
final class Enrollment implements CreateContainerCmdModifier {
  private static final Logger LOG = LoggerFactory.getLogger(Enrollment.class);

  /**
   * The permissions of the files that are copied into a container. Not all programs run as root, so
   * the files must be readable by other users.
   */
  static final int READABLE = 0755;

  private final GenericContainer<?> container;
  private final NodeAddresses node;
  private final Network network;
  private final List<Runnable> undo = new ArrayList<>();
  private final Set<MountableFile> files = new HashSet<>();
  private boolean setsNetwork;

  private Enrollment(GenericContainer<?> container, NodeAddresses node, Network network) {
    this.container = container;
    this.node = node;
    this.network = network;
  }

  /**
   * Connects a container to a network's Docker network.
   *
   * @throws IllegalArgumentException if the container is already running, or is set up for another
   *     Docker network
   */
  static Enrollment of(GenericContainer<?> container, NodeAddresses node, Network network) {
    if (container.getContainerId() != null) {
      throw new IllegalArgumentException(
          "the container for %s has already been started, so it cannot get its keys: add it to the network first"
              .formatted(node.name()));
    }
    earlier(container).ifPresent(Enrollment::withdraw);
    Enrollment enrollment = new Enrollment(container, node, network);
    enrollment.connect();
    container.getCreateContainerCmdModifiers().add(enrollment);
    return enrollment;
  }

  /** Returns the Docker network that the test has set on a container. */
  static Optional<Network> networkChosenFor(GenericContainer<?> container) {
    Optional<Network> assigned =
        earlier(container).filter(last -> last.setsNetwork).map(last -> last.network);
    return Optional.ofNullable(container.getNetwork())
        .filter(current -> !assigned.equals(Optional.of(current)));
  }

  private static Optional<Enrollment> earlier(GenericContainer<?> container) {
    return container.getCreateContainerCmdModifiers().stream()
        .filter(Enrollment.class::isInstance)
        .map(Enrollment.class::cast)
        .findFirst();
  }

  private void withdraw() {
    container.setNetwork(networkChosenFor(container).orElse(null));
    container.getCreateContainerCmdModifiers().remove(this);
    pendingCopies().keySet().removeAll(files);
    undo.forEach(Runnable::run);
  }

  // ---- Docker network

  private void connect() {
    Network chosen = container.getNetwork();
    requireNetwork(chosen == null ? container.getNetworkMode() : chosen.getId());
    setsNetwork = chosen == null;
    if (setsNetwork) {
      container.setNetwork(network);
    }
    String alias = node.containerName();
    container.withNetworkAliases(alias);
    undo.add(() ->
        container.setNetworkAliases(
            container.getNetworkAliases().stream().filter(each -> !each.equals(alias)).toList()));
  }

  /** Checks the Docker network again, because the test can change it until the container starts. */
  @Override
  public CreateContainerCmd modify(CreateContainerCmd command) {
    requireNetwork(Objects.requireNonNull(command.getHostConfig()).getNetworkMode());
    requireNetwork(container.getNetworkMode());
    return command;
  }

  private void requireNetwork(@Nullable String idOrMode) {
    if (idOrMode != null && !idOrMode.equals(network.getId())) {
      throw new IllegalArgumentException(
          ("the container for %s is set up for the Docker network '%s', where it cannot reach the"
                  + " other members: put it on HearsayNetwork.getNetwork(), or pass its Network to"
                  + " HearsayNetwork.withNetwork")
              .formatted(node.name(), idOrMode));
    }
  }

  // ---- environment variables

  /** Sets an environment variable, unless the test has set it. */
  void suggest(String variable, String value) {
    if (container.getEnvMap().putIfAbsent(variable, value) == null) {
      undo.add(() -> container.getEnvMap().remove(variable, value));
    }
  }

  /**
   * Sets an environment variable that the member needs in order to join. If the test has set
   * another value, that value is kept and a warning is logged.
   */
  void set(String variable, String value) {
    suggest(variable, value);
    String kept = container.getEnvMap().get(variable);
    if (!value.equals(kept)) {
      LOG.warn("{} keeps its own {}={} instead of {}", node.name(), variable, kept, value);
    }
  }

  // ---- files

  /**
   * Copies a file or directory into the container when the container starts, unless the test copies
   * or mounts something at the same path. The test's files are copied last, so that they can
   * replace single files in the directory.
   */
  void copy(Path file, String target) {
    Map<MountableFile, String> ofTest = new LinkedHashMap<>(pendingCopies());
    ofTest.keySet().removeAll(files);
    boolean isTaken =
        Stream.concat(
                ofTest.values().stream(),
                container.getBinds().stream().map(bind -> bind.getVolume().getPath()))
            .anyMatch(path -> path.equals(target) || path.equals(target + "/"));
    if (isTaken) {
      LOG.warn("{} keeps its own {} instead of the network's", node.name(), target);
      return;
    }
    MountableFile source = MountableFile.forHostPath(file, READABLE);
    files.add(source);
    pendingCopies().keySet().removeAll(ofTest.keySet());
    pendingCopies().put(source, target);
    pendingCopies().putAll(ofTest);
  }

  @SuppressWarnings("deprecation") // There is no other way to inspect or cancel a pending copy.
  private Map<MountableFile, String> pendingCopies() {
    return container.getCopyToFileContainerPathMap();
  }

  // ---- startup

  /** Sets the startup timeout, unless the test has set one on the container. */
  void suggestStartupTimeout(Duration timeout) {
    StartupTimeouts.suggest(container, timeout).ifPresent(undo::add);
  }

  /** Forwards the container's log, with the member's name in front of each line. */
  void forwardLog(Consumer<OutputFrame> consumer) {
    Consumer<OutputFrame> prefixed = new PrefixedLogConsumer(node.name(), consumer);
    container.withLogConsumer(prefixed);
    undo.add(() -> container.getLogConsumers().remove(prefixed));
  }
}
