// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ResourceReaper;

/**
 * Ensures that this JVM's containers are removed when the JVM exits. Testcontainers normally leaves
 * this to its cleanup container, Ryuk, and cannot start any other container if the Ryuk image
 * cannot be pulled. In that case, this class makes Testcontainers remove the containers in a
 * shutdown hook, as if {@code TESTCONTAINERS_RYUK_DISABLED} were set. If the JVM is killed and the
 * hook cannot run, a {@link RemovalProcess} removes the containers.
 */
final class ContainerRemoval {
  private static final Set<String> GLOBAL_JVM_OPTIONS =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final Logger LOG = LoggerFactory.getLogger(ContainerRemoval.class);
  private static final String TESTCONTAINERS = "org.testcontainers.utility.";

  private ContainerRemoval() {}

  /**
   * Sets up container removal. Must be called before Testcontainers starts anything.
   *
   * @param isAvailable tests whether the runtime has an image or can pull it
   */
  static void prepare(URI engine, Predicate<DockerImageName> isAvailable) {
    if (!Boolean.parseBoolean(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))) {
      try {
        if (isReaperInitialized() || isAvailable.test(ryukImage())) {
          return;
        }
        useShutdownHook();
      } catch (ReflectiveOperationException changed) {
        LOG.warn(
            "this version of Testcontainers requires Ryuk; if its image cannot be pulled, set the"
                + " environment variable TESTCONTAINERS_RYUK_DISABLED=true",
            changed);
        return;
      }
    }
    if ("unix".equals(engine.getScheme())) {
      startRemovalProcess(engine.getPath());
    }
  }

  private static Field reaper() throws ReflectiveOperationException {
    Field instance = ResourceReaper.class.getDeclaredField("instance");
    instance.setAccessible(true);
    return instance;
  }

  /** Returns whether Testcontainers has already been used in this JVM. */
  private static boolean isReaperInitialized() throws ReflectiveOperationException {
    return reaper().get(null) != null;
  }

  /** Returns the Ryuk image that this version of Testcontainers uses with the current settings. */
  private static DockerImageName ryukImage() throws ReflectiveOperationException {
    try (GenericContainer<?> ryuk = (GenericContainer<?>) create("RyukContainer")) {
      return DockerImageName.parse(ryuk.withImagePullPolicy(_ -> false).getDockerImageName());
    }
  }

  private static void useShutdownHook() throws ReflectiveOperationException {
    reaper().set(null, create("JVMHookResourceReaper"));
  }

  private static Object create(String className) throws ReflectiveOperationException {
    Constructor<?> constructor = Class.forName(TESTCONTAINERS + className).getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }

  /** Starts the removal process. Its standard input stays open until this JVM exits. */
  private static void startRemovalProcess(String socket) {
    ProcessBuilder removal =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                RelayContainer.classesOfThisModule().toString(),
                RemovalProcess.class.getName(),
                socket,
                DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL
                    + "="
                    + DockerClientFactory.SESSION_ID)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    // JVM options that the environment sets globally may be incompatible with this small heap.
    removal.environment().keySet().removeAll(GLOBAL_JVM_OPTIONS);
    try {
      var _ = removal.start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start another JVM", e);
    }
  }
}
