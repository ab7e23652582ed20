// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs an {@link UnrulyApplication} in a class loader of its own, as a servlet container does. Any
 * thread or timer that a node leaves behind keeps that class loader in memory. The test needs a new
 * JVM, because the JDK's shared threads remember only their first caller.
 */
@Tag("slow")
class RedeploymentTest {
  @Test
  void closedNodesLeaveNoThreadPortOrLockBehind(@TempDir Path directory) {
    ChildProcess.jvm(RedeploymentTest.class, "-Xmx256m", "-XX:SoftRefLRUPolicyMSPerMB=0")
        .arguments(directory.toString(), System.getProperty("embed.seed", "1"))
        .timeout(Duration.ofMinutes(4))
        .run()
        .expectSuccess();
  }

  /** Plays the servlet container. The arguments are a directory and a seed. */
  public static void main(String[] args) throws Exception {
    WeakReference<ClassLoader> classes = deploy(Path.of(args[0]), Long.parseLong(args[1]));
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> {
          System.gc();
          assertThat(classes.refersTo(null))
              .as("unloaded; the threads are %s", Thread.getAllStackTraces().keySet().toString())
              .isTrue();
        });
  }

  private static WeakReference<ClassLoader> deploy(Path directory, long seed) throws Exception {
    List<URL> libraries = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      // The manual tells web applications to exclude these libraries.
      if (!entry.contains("logback") && !entry.contains("Corretto")) {
        libraries.add(Path.of(entry).toUri().toURL());
      }
    }
    try (URLClassLoader classes =
        new URLClassLoader(libraries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      var application =
          classes
              .loadClass(UnrulyApplication.class.getName())
              .asSubclass(Runnable.class)
              .getConstructor(Path.class, long.class);
      FutureTask<Boolean> request =
          new FutureTask<>(() -> {
            application.newInstance(directory, seed).run();
            return true;
          });
      Thread thread = Thread.ofPlatform().daemon().unstarted(request);
      thread.setContextClassLoader(classes);
      thread.start();
      request.get();
      return new WeakReference<>(classes);
    }
  }
}
