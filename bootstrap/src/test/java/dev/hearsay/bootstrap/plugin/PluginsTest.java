// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.plugin.AdapterCatalog.Chosen;
import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.domain.provider.NamedProvider;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.fixtures.LogCapture;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Adapters in jars are found by name, and what is wrong with one is said in one line. */
class PluginsTest {
  private final List<Plugins> opened = new ArrayList<>();

  @TempDir private Path temporary;

  @AfterEach
  void closeJars() throws IOException {
    for (Plugins plugins : opened) {
      plugins.close();
    }
  }

  /** Builds a jar with one provider of metrics. */
  private Path jar(String file, String className, String name, String body) throws IOException {
    String source =
        """
        package com.example;

        public final class %s implements dev.hearsay.domain.provider.MetricsProvider {
          public String name() { return "%s"; }

          public dev.hearsay.domain.port.GossipMetrics create(
              dev.hearsay.domain.provider.ConfiguredNode node) {
            %s
          }
        }
        """
            .formatted(className, name, body);
    return new PluginJar(temporary.resolve("build-" + className))
        .with("com.example." + className, source)
        .providing(MetricsProvider.class, "com.example." + className)
        .build(temporary.resolve(file));
  }

  private Plugins plugins(String classPath) {
    opened.add(new Plugins(new PluginPath(temporary.resolve("plugins"), classPath)));
    return opened.getLast();
  }

  private static MetricsProvider find(Plugins plugins, String name) {
    return new AdapterCatalog<>(plugins, MetricsProvider.class, provider -> provider)
        .find("hearsay.metrics", name)
        .create();
  }

  /** A choice with one built-in adapter; each adapter is a text that says who offers it. */
  private static <P extends NamedProvider> AdapterCatalog<P, String> choice(
      Plugins plugins, Class<P> service, String builtIn) {
    return new AdapterCatalog<>(plugins, service, provider -> "plugin")
        .or(builtIn, () -> "built in");
  }

  private static PluginContext node() {
    Path none = Path.of("none");
    return new PluginContext(new OrgId("Org1MSP"), none, none, "localhost", 0, null, 1, none, 1);
  }

  private static void assertFails(String complaint, Runnable action) {
    assertThatThrownBy(action::run)
        .isInstanceOf(SetupException.class)
        .hasMessageContaining(complaint)
        .hasMessageNotContaining("\n");
  }

  // ---- where jars are

  @Test
  void adaptersAreFoundInTheFolderAndOnTheClassPath() throws IOException {
    jar("plugins/one.jar", "One", "first", "return event -> {};");
    Path second = jar("elsewhere/two.jar", "Two", "second", "return event -> {};");
    jar("more/three.jar", "Three", "third", "return event -> {};");
    Plugins plugins =
        plugins(second + File.pathSeparator + temporary.resolve("more") + File.separator + "*");

    assertThat(choice(plugins, MetricsProvider.class, "own").names())
        .containsExactly("own", "first", "second", "third");
    assertThat(find(plugins, "SECOND").name()).isEqualTo("second");
  }

  @Test
  void attributeFileThatMacOsPutsNextToAJarIsIgnored() throws IOException {
    Files.writeString(audit("plugins/audit.jar").resolveSibling("._audit.jar"), "attributes");

    assertThat(find(plugins(""), "audit").name()).isEqualTo("audit");
  }

  @Test
  void examplesThatComeWithTheProgramAreFoundWithoutAnyJar() {
    assertThat(choice(plugins(""), TransportProvider.class, "grpc").names())
        .containsExactly("grpc", "tcp", "websocket");
  }

  @Test
  void jarsAreNotOpenedForAnAdapterOfTheProgram() {
    Chosen<String> chosen =
        choice(plugins("absent.jar"), TransportProvider.class, "grpc").find("key", "GRPC");

    assertThat(chosen.name()).isEqualTo("grpc");
    assertThat(chosen.isBuiltIn()).isTrue();
  }

  @Test
  void adapterOfTheProgramWinsOverAPluginWithItsName() {
    AdapterCatalog<CryptoProvider, String> choice =
        choice(plugins(""), CryptoProvider.class, "jdk-ed25519");

    assertThat(choice.names()).containsExactly("jdk-ed25519", "ml-dsa-65", "sm2");
    assertThat(choice.find("key", "JDK_ED25519").create()).isEqualTo("built in");
  }

  @Test
  @Tag("slow")
  void installedPluginWinsOverABundledProviderWithItsName() throws IOException {
    new PluginJar(temporary.resolve("build"))
        .withSources(
            Repository.file("docs/examples/unix-socket-transport/src/main/java"),
            text -> text.replace("\"unix\"", "\"tcp\""))
        .providing(TransportProvider.class, "com.example.UnixTransport")
        .build(temporary.resolve("plugins/own.jar"));

    assertThat(
            plugins("")
                .find("key", TransportProvider.class, "tcp")
                .orElseThrow()
                .getClass()
                .getName())
        .isEqualTo("com.example.UnixTransport");
  }

  // ---- what is logged

  private static List<String> logOf(Runnable... lookups) {
    try (LogCapture log = new LogCapture("hearsay.node")) {
      List.of(lookups).forEach(Runnable::run);
      return log.lines();
    }
  }

  private Path audit(String file) throws IOException {
    return jar(file, "Audit", "audit", "return event -> {};").toRealPath();
  }

  private static String duplicate(Object used, Object ignored) {
    return "WARN plugin 'audit' is installed more than once: using %s and ignoring %s; keep only one"
        .formatted(used, ignored);
  }

  @Test
  void onlyAPluginThatIsUsedIsLoggedWithItsJarAndOnlyOnce() throws IOException {
    Path jar = audit("plugins/audit 1.jar");
    Plugins plugins = plugins("");

    assertThat(logOf(() -> choice(plugins, MetricsProvider.class, "own").names())).isEmpty();
    assertThat(logOf(() -> find(plugins, "audit"), () -> find(plugins, "AUDIT")))
        .containsExactly("INFO using plugin 'audit' from " + jar);
  }

  @Test
  void bundledProviderIsNotLoggedAsAPlugin() {
    assertThat(logOf(() -> choice(plugins(""), TransportProvider.class, "grpc").find("key", "tcp")))
        .isEmpty();
  }

  @Test
  void twoVersionsOfAPluginAreReportedOnceWithBothPaths() throws IOException {
    Path first = audit("plugins/audit-1.jar");
    Path second = Files.copy(first, first.resolveSibling("audit-2.jar"));
    Plugins plugins = plugins("");

    assertThat(logOf(() -> find(plugins, "audit"), () -> find(plugins, "audit")))
        .containsExactly(duplicate(first, second), "INFO using plugin 'audit' from " + first);
  }

  @Test
  void pluginInAClassDirectoryIsReportedWhetherItWinsOrLoses() throws IOException {
    Path jar = audit("elsewhere/audit.jar");
    Path classes = temporary.resolve("build-Audit/classes").toRealPath();

    assertThat(logOf(() -> find(plugins(jar + File.pathSeparator + classes), "audit")))
        .contains(duplicate(jar, classes));
    assertThat(logOf(() -> find(plugins(classes + File.pathSeparator + jar), "audit")))
        .containsExactly(duplicate(classes, jar), "INFO using plugin 'audit' from " + classes);
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void sameFileUnderSeveralPathsIsOneVersion() throws IOException {
    Path jar = audit("plugins/audit-1.jar");
    Files.createSymbolicLink(jar.resolveSibling("audit.jar"), jar);
    Plugins plugins = plugins(jar + File.pathSeparator + jar.resolveSibling("../plugins/*"));

    assertThat(logOf(() -> find(plugins, "audit")))
        .containsExactly("INFO using plugin 'audit' from " + jar);
  }

  /** Commands that detect a network's algorithm list the providers instead of naming one. */
  @Test
  void copyOfABundledAlgorithmIsReportedAsIgnored() throws IOException {
    Path classes = temporary.toRealPath().resolve("classes");
    Path copy = classes.resolve(Sm2.class.getName().replace('.', '/') + ".class");
    Files.createDirectories(copy.getParent());
    Files.createFile(copy);

    assertThat(logOf(() -> plugins(classes.toString()).all(SignatureAlgorithmProvider.class)))
        .singleElement()
        .asString()
        .containsSubsequence(
            "WARN plugin 'sm2'", "using", "adapter-crypto-bc", "ignoring " + classes);
  }

  // ---- what can be wrong

  @Test
  void unknownNameIsReportedWithThoseThatExistAndTheFolderForOthers() {
    Plugins plugins = plugins("");

    assertFails(
        "hearsay.transport: 'pigeon' is unknown; use grpc, tcp, websocket, or put",
        () -> choice(plugins, TransportProvider.class, "grpc").find("hearsay.transport", "pigeon"));
    assertFails(
        temporary.resolve("plugins") + ", or list it in HEARSAY_CLASSPATH",
        () -> find(plugins, "pigeon"));
  }

  @Test
  void fileThatIsNoJarIsReported() throws IOException {
    Path broken = Files.createDirectories(temporary.resolve("plugins")).resolve("broken.jar");
    Files.writeString(broken, "not a jar");

    assertFails(broken + " is not a readable JAR", () -> find(plugins(""), "any"));
    assertThat(choice(plugins(""), MetricsProvider.class, "own").names()).containsExactly("own");
  }

  @Test
  void jarThatIsNamedAndDoesNotExistIsReported() {
    assertFails("absent.jar does not exist", () -> find(plugins("absent.jar"), "any"));
  }

  @Test
  void providerWhoseClassIsMissingIsReported() throws IOException {
    new PluginJar(temporary)
        .providing(MetricsProvider.class, "com.example.Absent")
        .build(temporary.resolve("plugins/incomplete.jar"));

    assertFails("com.example.Absent", () -> find(plugins(""), "any"));
  }

  @Test
  @Tag("slow")
  void nameThatTwoProvidersHaveIsReportedWithBoth() throws IOException {
    Path one = jar("plugins/one.jar", "One", "same", "return event -> {};").toRealPath();
    Path two = jar("plugins/two.jar", "Two", "same", "return event -> {};").toRealPath();

    assertFails("com.example.One and com.example.Two", () -> find(plugins(""), "same"));
    assertFails(one + " or " + two, () -> find(plugins(""), "same"));
  }

  @Test
  @Tag("slow")
  void adapterThatCannotBeCreatedSaysWhyInOneLine() throws IOException {
    jar("plugins/one.jar", "One", "first", "throw new IllegalArgumentException(\"no\\nport\");");
    jar(
        "plugins/two.jar",
        "Two",
        "second",
        "throw new NoClassDefFoundError(\"com/example/Gone\");");
    Plugins plugins = plugins("");

    assertFails(
        "first cannot be used: no port", () -> Plugins.create(find(plugins, "first"), node()));
    assertFails("com/example/Gone", () -> Plugins.create(find(plugins, "second"), node()));
  }

  @Test
  void adapterThatLacksAnAbstractMethodIsRefusedBeforeItsFirstUse() throws IOException {
    String provider =
        """
        package com.example;
        public final class Old implements dev.hearsay.domain.provider.MetricsProvider {
          public String name() { return "old"; }
          public dev.hearsay.domain.port.GossipMetrics create(
              dev.hearsay.domain.provider.ConfiguredNode node) {
            return new dev.hearsay.domain.port.GossipMetrics() {};
          }
        }
        """;
    String olderPort = "package dev.hearsay.domain.port; public interface GossipMetrics {}";
    new PluginJar(temporary.resolve("build"))
        .with("com.example.Old", provider)
        .with("dev.hearsay.domain.port.GossipMetrics", olderPort)
        .providing(MetricsProvider.class, "com.example.Old")
        .build(temporary.resolve("plugins/old.jar"));
    MetricsProvider old = find(plugins(""), "old");

    assertFails("old does not implement GossipMetrics.on", () -> Plugins.create(old, node()));
    assertFails("CHANGELOG.md", () -> Plugins.create(old, node()));
  }

  @Test
  void adapterThatNeedsARemovedTypePointsToTheChangelog() throws IOException {
    jar("plugins/old.jar", "Old", "old", "throw new NoClassDefFoundError(\"dev/hearsay/Gone\");");

    assertFails("CHANGELOG.md", () -> Plugins.create(find(plugins(""), "old"), node()));
  }
}
