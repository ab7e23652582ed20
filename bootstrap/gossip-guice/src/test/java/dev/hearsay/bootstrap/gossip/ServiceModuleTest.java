// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.inject.CreationException;
import com.google.inject.Guice;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class ServiceModuleTest {
  /** A JAR or directory that contains one of these is left out. */
  private static final List<String> DEFAULT_ADAPTERS =
      List.of(
          "dev/hearsay/grpc",
          "dev/hearsay/crypto",
          "dev/hearsay/metrics",
          "io/grpc",
          "io/prometheus",
          "org/bouncycastle",
          "com/amazon/corretto");

  private static boolean hasDefaultAdapter(URL entry) throws Exception {
    try (URLClassLoader alone = new URLClassLoader(new URL[] {entry}, null)) {
      return DEFAULT_ADAPTERS.stream().anyMatch(directory -> alone.findResource(directory) != null);
    }
  }

  @Test
  void programWithItsOwnAdaptersNeedsNoGrpcBouncyCastleOrPrometheus() throws Exception {
    List<URL> classPath = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      URL url = Path.of(entry).toUri().toURL();
      if (!hasDefaultAdapter(url)) {
        classPath.add(url);
      }
    }

    try (var loader =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Class<?> program = loader.loadClass(OwnAdaptersProgram.class.getName());

      assertThat(((Callable<?>) program.getConstructor().newInstance()).call())
          .isEqualTo("received a block from a:7051");
      assertThat(
              Stream.of(
                  "io/grpc/ServerBuilder",
                  "io/grpc/stub/StreamObserver",
                  "org/bouncycastle/asn1/ASN1Object",
                  "io/prometheus/metrics/model/registry/PrometheusRegistry"))
          .allMatch(type -> getClass().getResource("/" + type + ".class") != null)
          .allMatch(type -> loader.getResource(type + ".class") == null);
    }
  }

  @Test
  void missingAdaptersAreNamed() {
    assertThatExceptionOfType(CreationException.class)
        .isThrownBy(() -> Guice.createInjector(new ServiceModule("a:1")))
        .withMessageContainingAll("no TransportAdapter is bound", "no CryptoAdapter is bound")
        .withMessageNotContaining("@Inject");
  }
}
