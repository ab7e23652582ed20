// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import io.grpc.CompressorRegistry;
import io.grpc.DecompressorRegistry;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.net.Authenticator;
import java.net.ProxySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node changes nothing in its host that the host did not ask for. The host is a new JVM with the
 * dependencies of {@code hearsay-embed}, which compares its global state before and after two nodes
 * have passed a block.
 */
@Tag("slow")
class HostStateTest {
  @Test
  void closedNodesLeaveTheGlobalStateAsItWas(@TempDir Path directory) throws IOException {
    SampleChannel channel = SampleChannel.create(directory);
    Path block = directory.resolve("1.block");
    Files.write(block, channel.orderer().next("hello").serialized().toArray());

    ChildProcess.jvm("--add-opens=java.base/java.lang=ALL-UNNAMED")
        .arguments("-cp", hostClassPath(), Host.class.getName())
        .arguments(
            Stream.of(channel.peer(0), channel.peer(1), channel.genesis(), block)
                .map(Path::toString)
                .toList())
        .run()
        .expectSuccess();
  }

  /** Returns what an application gets with this artifact, and the libraries for the assertion. */
  private static String hostClassPath() throws IOException {
    Stream<String> host =
        Stream.of(
            "target/classes",
            "target/test-classes",
            Files.readString(ClassPathTest.DEPENDENCIES).strip());
    Stream<String> assertions =
        Stream.of(ChildProcess.CLASS_PATH.split(File.pathSeparator, -1))
            .filter(
                entry -> Stream.of("assertj", "awaitility", "hamcrest").anyMatch(entry::contains));
    return String.join(File.pathSeparator, Stream.concat(host, assertions).toList());
  }

  /** The host application. */
  static final class Host {
    /** One of gRPC's loggers, for which the application has its own filter. */
    private static final Logger GRPC = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

    private Host() {}

    /** The arguments are two peers' directories, the genesis block, and the next block. */
    public static void main(String[] args) throws Exception {
      GRPC.setFilter(entry -> true);
      state(); // Reading the state initializes some of it, such as the time zone property.
      Set<String> before = state();

      passBlock(Stream.of(args).map(Path::of).toList());

      await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> assertThat(state()).containsExactlyInAnyOrderElementsOf(before));
    }

    private static void passBlock(List<Path> files) throws IOException, InterruptedException {
      CountDownLatch received = new CountDownLatch(1);
      NodeSettings settings = NodeSettings.defaults().faster(10);
      try (EmbeddedNode first =
              EmbeddedNode.member("Org1MSP", files.get(0))
                  .endpoint("localhost:0")
                  .settings(settings)
                  .metrics(new PrometheusGossipMetrics())
                  .channel(files.get(2))
                  .fetchFromOrderers()
                  .start();
          EmbeddedNode second =
              EmbeddedNode.member("Org1MSP", files.get(1))
                  .endpoint("localhost:0")
                  .settings(settings)
                  .bootstrap(first.endpoint())
                  .channel(files.get(2), block -> received.countDown())
                  .start()) {
        first.publish(Bytes.wrap(Files.readAllBytes(files.get(3))));
        received.await();
      }
    }

    /** Returns one line for each part of the global state. */
    private static Set<String> state() throws ReflectiveOperationException {
      Set<String> state = new TreeSet<>();
      LogManager loggers = LogManager.getLogManager();
      for (String name : Collections.list(loggers.getLoggerNames())) {
        Logger logger = loggers.getLogger(name);
        if (logger != null) {
          add(state, "level of " + name, logger.getLevel());
          add(state, "filter of " + name, logger.getFilter());
          add(state, "no parent handlers for " + name, logger.getUseParentHandlers() ? null : "");
          Stream.of(logger.getHandlers()).forEach(each -> add(state, "handler of " + name, each));
        }
      }
      add(state, "security providers", Arrays.toString(Security.getProviders()));
      for (String name : List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl")) {
        add(state, name, Security.getProperty(name));
      }
      System.getProperties().forEach((name, value) -> add(state, "property " + name, value));
      shutdownHooks().forEach(hook -> add(state, "shutdown hook", hook));
      Thread.getAllStackTraces().keySet().stream()
          .filter(thread -> !thread.isDaemon())
          .forEach(thread -> add(state, "non-daemon thread", thread));
      add(state, "exception handler", Thread.getDefaultUncaughtExceptionHandler());
      add(state, "context class loader", Thread.currentThread().getContextClassLoader());
      add(state, "authenticator", Authenticator.getDefault());
      add(state, "proxy selector", ProxySelector.getDefault());
      add(state, "locale", Locale.getDefault());
      add(state, "time zone", TimeZone.getDefault().getID());
      addRegistries(state);
      return state;
    }

    private static void addRegistries(Set<String> state) {
      ManagementFactory.getPlatformMBeanServer()
          .queryNames(null, null)
          .forEach(bean -> add(state, "MBean", bean));
      PrometheusRegistry.defaultRegistry
          .scrape()
          .forEach(metric -> add(state, "metric", metric.getMetadata().getName()));
      NameResolverRegistry resolvers = NameResolverRegistry.getDefaultRegistry();
      add(state, "default resolver scheme", resolvers.asFactory().getDefaultScheme());
      for (String scheme : List.of("dns", "endpoint")) {
        add(state, "resolver for " + scheme, resolvers.getProviderForScheme(scheme));
      }
      add(state, "balancer", LoadBalancerRegistry.getDefaultRegistry().getProvider("pick_first"));
      add(state, "compressor", CompressorRegistry.getDefaultInstance().lookupCompressor("gzip"));
      add(state, "encodings", DecompressorRegistry.getDefaultInstance().getKnownMessageEncodings());
    }

    private static Set<?> shutdownHooks() throws ReflectiveOperationException {
      Field hooks = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
      hooks.setAccessible(true);
      return ((Map<?, ?>) hooks.get(null)).keySet();
    }

    private static void add(Set<String> state, String name, @Nullable Object value) {
      if (value != null) {
        state.add(name + ": " + value);
      }
    }
  }
}
