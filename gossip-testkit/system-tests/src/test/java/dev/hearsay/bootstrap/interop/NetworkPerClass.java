// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Passes one {@link FabricNetwork}, {@link OrdererCluster} or {@link BftNetwork} to all tests of a
 * class. It starts with the first test and ends with the class. Its logs stay below {@code
 * target/fabric} until the next run.
 */
final class NetworkPerClass implements ParameterResolver {
  private static final Namespace HERE = Namespace.create(NetworkPerClass.class);
  private static final Map<Class<?>, BiFunction<FabricPrograms, Path, TestNetwork>> NETWORKS =
      Map.of(
          FabricNetwork.class, FabricNetwork::new,
          OrdererCluster.class, OrdererCluster::ofRaft,
          BftNetwork.class, BftNetwork::new);

  /** A network of processes. Closing ends them all, also after a start that failed. */
  interface TestNetwork extends AutoCloseable {
    /** Starts the network, and waits until tests can use it. */
    void start();

    @Override
    void close();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return NETWORKS.containsKey(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> tests = context.getRequiredTestClass();
    BiFunction<FabricPrograms, Path, TestNetwork> network =
        Objects.requireNonNull(NETWORKS.get(parameter.getParameter().getType()));
    return context
        .getParent()
        .orElseThrow()
        .getStore(HERE)
        .computeIfAbsent(tests, key -> start(network, emptyFolder(tests.getSimpleName())));
  }

  private static TestNetwork start(
      BiFunction<FabricPrograms, Path, TestNetwork> network, Path folder) {
    LeftoverProcesses.endAll();
    TestNetwork created = network.apply(FabricPrograms.find().orElseThrow(), folder);
    try {
      created.start();
      return created;
    } catch (RuntimeException | Error e) {
      created.close();
      throw e;
    }
  }

  /** Creates or clears the directory for a network's files and logs. */
  static Path emptyFolder(String name) {
    Path folder = Path.of("target", "fabric", name).toAbsolutePath();
    try {
      if (Files.exists(folder)) {
        delete(folder);
      }
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
