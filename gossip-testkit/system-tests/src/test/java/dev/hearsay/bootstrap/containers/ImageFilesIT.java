// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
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

  @BeforeAll
  static void layOut() throws IOException {
    Path program = directory.resolve("program");
    Files.createDirectories(program.resolve("lib"));
    Files.copy(Repository.file("bootstrap/target/hearsay.jar"), program.resolve("hearsay.jar"));
    Files.setPosixFilePermissions(
        Files.writeString(program.resolve("core.yaml"), ""),
        PosixFilePermissions.fromString("rw-------"));
    Path multiCall = Files.createSymbolicLink(directory.resolve("coreutils"), BASH);
    Path env = Files.writeString(directory.resolve("env"), "#!" + multiCall + " --prog=env\n");

    ImageUnderTest.command(
            "sh",
            "-c",
            "umask 077 && exec \"$0\" -XX:TieredStopAtLevel=1 bootstrap/src/image/ImageFiles.java"
                + " \"$@\"",
            ChildProcess.JAVA,
            program.toString(),
            root().toString(),
            env.toString())
        .run()
        .expectSuccess();
  }

  @Test
  void envIsTheBinaryBehindTheScript() {
    assertThat(root().resolve("usr/bin/env")).hasSameBinaryContentAs(BASH);
  }

  @Test
  void ownClassesKeepLineNumbersButNotVariableNames() {
    String javap = Path.of(ChildProcess.JAVA).resolveSibling("javap").toString();
    String jar = root().resolve("opt/hearsay/hearsay.jar").toString();

    assertThat(
            ChildProcess.of(javap, "-c", "-l", "-cp", jar, "dev.hearsay.bootstrap.Main")
                .run()
                .expectSuccess())
        .contains("Main.java", "LineNumberTable")
        .doesNotContain("LocalVariableTable");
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

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(root())) {
      return files.toList();
    }
  }

  private static Path root() {
    return directory.resolve("root");
  }
}
