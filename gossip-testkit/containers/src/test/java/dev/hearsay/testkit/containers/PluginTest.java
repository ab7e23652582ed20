// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.domain.provider.NamedProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.images.builder.Transferable;

final class PluginTest {
  private final NetworkSettings settings = new NetworkSettings();

  /** A provider of no known kind. */
  public static final class Unknown implements NamedProvider {
    @Override
    public String name() {
      return "unknown";
    }
  }

  /** A metrics plugin. */
  public static class First implements MetricsProvider {
    @Override
    public String name() {
      return getClass().getSimpleName();
    }

    @Override
    public GossipMetrics create(ConfiguredNode node) {
      return event -> {};
    }
  }

  /** Another metrics plugin. */
  public static final class Second extends First {}

  private void select(Class<? extends NamedProvider> provider, String... members) {
    settings.plugins.add(new NetworkSettings.Selection(Plugin.of(provider), List.of(members)));
  }

  @Test
  void classThatANodeCannotLoadIsRefused() {
    assertThatThrownBy(() -> Plugin.of(Unknown.class)).hasMessageContaining("CryptoProvider");
    assertThatThrownBy(() -> Plugin.of(MetricsProvider.class))
        .hasMessageContaining("public no-argument constructor");
    assertThatThrownBy(() -> PluginJars.of(List.of(), List.of(String.class)))
        .hasMessageContaining("java.lang.String is not in a JAR");
  }

  @Test
  void pluginForOneNodeWinsAndMetricsPluginsAddUp() {
    select(Sm2.class, "peer1.org1");
    select(Second.class, "peer1.org1");
    select(MlDsa.class);
    select(First.class);

    assertThat(Plugin.selection(settings.pluginsOf("peer0.org1")))
        .isEqualTo(Map.of("CORE_HEARSAY_CRYPTO", "ml-dsa-65", "CORE_HEARSAY_METRICS", "First"));
    assertThat(Plugin.selection(settings.pluginsOf("peer1.org1")))
        .isEqualTo(Map.of("CORE_HEARSAY_CRYPTO", "sm2", "CORE_HEARSAY_METRICS", "First Second"));
  }

  @Test
  void keysFollowTheCryptoPluginsUnlessTheyDisagree() {
    select(Sm2.class, "peer1.org1");
    assertThat(settings.algorithm().name()).isEqualTo("sm2");

    select(MlDsa.class);
    assertThatThrownBy(settings::algorithm).hasMessageContaining("[sm2, ml-dsa-65]");

    settings.chosenAlgorithm = KeyAlgorithm.P384.algorithm();
    assertThat(settings.algorithm()).isEqualTo(KeyAlgorithm.P384.algorithm());
  }

  @Test
  void librariesAreInstalledOnceNextToThePlugin() {
    Map<String, Transferable> jars =
        PluginJars.of(List.of(Plugin.of(First.class)), List.of(Test.class, Second.class));

    assertThat(jars).hasSize(3);
    assertThat(jars.values())
        .anySatisfy(
            jar -> assertThat(PluginJars.locationOf(Test.class)).hasBinaryContent(jar.getBytes()));
  }

  /** A class that depends only on the JDK, so that it can be loaded from any directory. */
  static final class Standalone {}

  @ParameterizedTest
  @CsvSource({
    "build/classes/java/main, build/resources/main build/classes/kotlin/main",
    "build/classes/kotlin/main, build/resources/main build/classes/java/main",
    "build/classes/java/test, build/resources/test",
    "build/classes/groovy/testFixtures, build/resources/testFixtures",
    "out/production/classes, out/production/resources",
    "out/test/classes, out/test/resources",
    "target/classes, ''"
  })
  void classDirectoryIsInstalledWithTheRestOfItsSourceSet(
      String classes, String expected, @TempDir Path project) throws Exception {
    for (String directory :
        List.of(
            "build/classes/java/main",
            "build/classes/kotlin/main",
            "build/resources/main",
            "build/resources/test",
            "build/resources/testFixtures",
            "out/production/resources",
            "out/test/resources",
            "target/resources")) {
      Path marker = project.resolve(directory).resolve(directory);
      Files.createDirectories(marker.getParent());
      Files.createFile(marker);
    }
    String classFile = Standalone.class.getName().replace('.', '/') + ".class";
    Path copy = project.resolve(classes).resolve(classFile);
    Files.createDirectories(copy.getParent());
    Files.copy(PluginJars.locationOf(Standalone.class).resolve(classFile), copy);

    URL[] classPath = {project.resolve(classes).toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
      Class<?> type = loader.loadClass(Standalone.class.getName());

      assertThat(entriesOf(PluginJars.of(List.of(), List.of(type)).values()))
          .filteredOn(entry -> !entry.equals(classes))
          .containsExactlyInAnyOrder((classFile + " " + expected).split(" "));
    }
  }

  private static List<String> entriesOf(Collection<Transferable> jars) throws IOException {
    List<String> names = new ArrayList<>();
    for (Transferable jar : jars) {
      try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar.getBytes()))) {
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
          names.add(entry.getName());
        }
      }
    }
    return names;
  }
}
