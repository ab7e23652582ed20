// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Lays out the image's files as on a machine with a strict umask, whose {@code env} is a script for
 * a multi-call binary that needs more libraries than the C library. Bash plays that binary.
 */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the OS of the image")
final class ImageFilesIT {
  private static final Path BASH = Path.of("/bin/bash");

  @TempDir private static Path directory;
  private static String output;

  @BeforeAll
  static void layOut() throws IOException {
    Path program = directory.resolve("program");
    Files.createDirectories(program.resolve("lib"));
    Files.copy(Repository.file("bootstrap/target/hearsay.jar"), program.resolve("hearsay.jar"));
    try (Stream<Path> libraries = Files.list(Repository.file("bootstrap/target/lib"))) {
      for (Path library : libraries.toList()) {
        Files.createSymbolicLink(
            program.resolve("lib").resolve(library.getFileName()), library.toAbsolutePath());
      }
    }
    Files.copy(program.resolve("hearsay.jar"), program.resolve("lib/left-over-1.0.jar"));
    Files.setPosixFilePermissions(
        Files.writeString(program.resolve("core.yaml"), ""),
        PosixFilePermissions.fromString("rw-------"));
    Path multiCall = Files.createSymbolicLink(directory.resolve("coreutils"), BASH);
    Path env = Files.writeString(directory.resolve("env"), "#!" + multiCall + " --prog=env\n");

    output =
        ImageUnderTest.command(
                "sh",
                "-c",
                "umask 077 && exec \"$0\" -XX:TieredStopAtLevel=1"
                    + " bootstrap/src/image/ImageFiles.java \"$@\"",
                ChildProcess.JAVA,
                program.toString(),
                root().toString(),
                env.toString())
            .environment(Map.of("JDK_MODULES", "java.xml.crypto"))
            .run()
            .expectSuccess();
  }

  @Test
  void libraryOfAnEarlierBuildIsOmitted() throws IOException {
    assertThat(files())
        .map(file -> file.getFileName().toString())
        .anyMatch(name -> name.startsWith("grpc-api"))
        .doesNotContain("left-over-1.0.jar");
  }

  @Test
  void missingListOfLibrariesIsOnlyAWarning() {
    assertThat(output).contains("warning: the image's THIRD-PARTY.txt lacks");
    assertThat(root().resolve("opt/hearsay/LICENSE"))
        .hasSameTextualContentAs(Repository.file("LICENSE"));
  }

  @Test
  void envIsTheBinaryBehindTheScript() {
    assertThat(root().resolve("usr/bin/env")).hasSameBinaryContentAs(BASH);
  }

  @Test
  void classesOfLibrariesKeepTheirLineNumbers() {
    String javap = Path.of(ChildProcess.JAVA).resolveSibling("javap").toString();
    String jar = root().resolve("opt/hearsay/hearsay.jar").toString();

    assertThat(
            ChildProcess.of(javap, "-c", "-l", "-cp", jar, "io.grpc.Status").run().expectSuccess())
        .contains("Status.java", "LineNumberTable");
  }

  @Test
  void everyLibraryOfEnvIsIncluded() throws IOException {
    List<String> needed =
        ChildProcess.of("ldd", BASH.toString())
            .run()
            .expectSuccess()
            .lines()
            .filter(line -> line.contains(" => "))
            .map(line -> line.substring(0, line.indexOf(" => ")).strip())
            .toList();

    assertThat(needed).hasSizeGreaterThan(1);
    assertThat(files()).map(file -> file.getFileName().toString()).containsAll(needed);
  }

  @Test
  void everyUserCanReadEveryFileButWriteOnlyData() throws IOException {
    List<Path> writable =
        Stream.of("tmp", "var/hearsay", "var/hyperledger/production").map(root()::resolve).toList();

    for (Path file : files()) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .as(file.toString())
          .matches(writable.contains(file) ? "rwxrwxrwx" : "rwxr-xr-x|rw-r--r--");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx1g, InitialHeapSize, 32",
    "-Xms1g -Xmx1g, NewSize, 128",
    "-XX:MaxRAM=1g -XX:InitialRAMPercentage=25, InitialHeapSize, 256"
  })
  void heapFollowsTheUsersSizes(String options, String flag, int megabytes) {
    String flags =
        ChildProcess.of(root().resolve("opt/hearsay/runtime/bin/java").toString(), "-version")
            .environment(Map.of("JAVA_TOOL_OPTIONS", options + " -XX:+PrintFlagsFinal"))
            .run()
            .text();

    assertThat(flags.replaceAll(" +", " ")).contains(" " + flag + " = " + (megabytes << 20) + " ");
  }

  @Test
  void flightRecorderWritesARecording() throws IOException {
    Path recording = directory.resolve("node.jfr");

    ChildProcess.of(root().resolve("opt/hearsay/runtime/bin/java").toString(), "-version")
        .environment(Map.of("JAVA_TOOL_OPTIONS", "-XX:StartFlightRecording=filename=" + recording))
        .run()
        .expectSuccess();

    assertThat(RecordingFile.readAllEvents(recording)).isNotEmpty();
  }

  /** Runs a demo on the image's Java runtime, with a metrics plugin that has the given code. */
  private static String demoWithPlugin(Path build, String field, String statement)
      throws IOException {
    String source =
        """
        public final class Audit implements dev.hearsay.domain.provider.MetricsProvider {
          static final Object FIELD = %s;

          public String name() { return "audit"; }

          public dev.hearsay.domain.port.GossipMetrics create(
              dev.hearsay.domain.provider.ConfiguredNode node) {
            try {
              %s;
            } catch (Exception e) {
              throw new IllegalStateException(e);
            }
            throw new IllegalArgumentException("created with " + FIELD);
          }
        }
        """
            .formatted(field, statement);
    Path jar =
        new PluginJar(build)
            .with("Audit", source)
            .providing(MetricsProvider.class, "Audit")
            .build(build.resolve("audit.jar"));
    return ChildProcess.of(root().resolve("opt/hearsay/runtime/bin/java").toString())
        .arguments(List.of("-jar", Repository.file("bootstrap/target/hearsay.jar").toString()))
        .arguments(
            List.of(
                "demo --no-ui --orgs 1 --peers 1 --transport memory --metrics audit".split(" ")))
        .environment(Map.of("HEARSAY_CLASSPATH", jar.toString()))
        .run()
        .text();
  }

  @ParameterizedTest
  @CsvSource({
    "null, java.sql.DriverManager.getDrivers(), java.sql",
    "new javax.script.SimpleBindings(), '', java.scripting",
    "null, Class.forName(\"java.util.prefs.Preferences\"), java.prefs"
  })
  void pluginThatNeedsAnOmittedModuleIsToldHowToAddIt(
      String field, String statement, String module, @TempDir Path build) throws IOException {
    assertThat(demoWithPlugin(build, field, statement))
        .contains("lacks the JDK module " + module + ":")
        .contains("--build-arg JDK_MODULES=" + module)
        .contains("HearsayImage.withModules(\"" + module + "\")");
  }

  @Test
  void pluginCanUseAnAddedModuleAndItsSecurityProvider(@TempDir Path build) throws IOException {
    assertThat(
            demoWithPlugin(
                build,
                "java.security.Security.getProvider(\"XMLDSig\")",
                "new javax.xml.crypto.dsig.spec.HMACParameterSpec(256)"))
        .contains("created with XMLDSig");
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(root())) {
      return files.toList();
    }
  }

  private static Path root() {
    return directory.resolve("root");
  }
}
