// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code hearsay.cmd} builds, in a checkout with a stand-in for Maven. */
@Tag("slow")
class BuildIfStaleTest {
  private static final String BUILDING = "building hearsay.jar";

  @TempDir private Path root;

  private Path source;
  private Path jar;

  @BeforeEach
  void createACheckoutThatMavenHasBuilt() throws IOException {
    for (String directory :
        List.of(
            "extensions", "libraries", "gossip-testkit/browser/target", "bootstrap/target/lib")) {
      Files.createDirectories(root.resolve(directory));
    }
    source = write("peer/a/src/main/Main.java", "class Main {}");
    jar = write("bootstrap/target/hearsay.jar", "");
    mavenExitsWith(0);
  }

  @Test
  void currentJarIsNotBuiltAgain() {
    assertThat(launch("demo").expectSuccess()).doesNotContain("building");
  }

  @Test
  @Tag("smoke")
  void changedSourceIsBuiltOnceEvenIfItsTimestampIsInTheFuture() throws IOException {
    shift(source, Duration.ofHours(1));

    assertThat(launch().expectSuccess()).contains(BUILDING);
    assertThat(launch().expectSuccess()).doesNotContain("building");
  }

  @Test
  void sourceThatIsRestoredOrDeletedAfterABuildCausesAnother() throws IOException {
    shift(source, Duration.ofHours(1));
    launch().expectSuccess();

    shift(source, Duration.ofDays(-1));
    assertThat(launch().expectSuccess()).contains(BUILDING);

    Files.delete(source);
    assertThat(launch().expectSuccess()).contains(BUILDING);
  }

  @Test
  void failedBuildFailsEveryLaunch() throws IOException {
    shift(jar, Duration.ofHours(-1));
    mavenExitsWith(1);

    CommandResult first = launch();
    // The failed build has replaced the JAR.
    Files.setLastModifiedTime(jar, Files.getLastModifiedTime(root.resolve("target/build.log")));

    assertThat(List.of(first, launch()))
        .allSatisfy(result -> {
          assertThat(result.text())
              .contains("from Maven", "install Maven 3.10", "the build failed");
          assertThat(result.exitCode()).isEqualTo(2);
        });
  }

  @Test
  void playBuildsThePage() {
    assertThat(launch("play", "--help").expectSuccess()).doesNotContain("building");
    assertThat(launch("play", "loss").expectSuccess()).contains("building hearsay.html");
  }

  private void mavenExitsWith(int code) throws IOException {
    write("bin/mvn.cmd", "@echo from Maven\r\n@exit /b " + code + "\r\n");
    Path script = write("bin/mvn", "#!/bin/sh\necho from Maven\nexit " + code + "\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  private static void shift(Path file, Duration offset) throws IOException {
    Files.setLastModifiedTime(
        file, FileTime.from(Files.getLastModifiedTime(file).toInstant().plus(offset)));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private CommandResult launch(String... arguments) {
    return ChildProcess.jvm(
            Repository.file(".ci/lib/BuildIfStale.java").toString(), root.toString())
        .arguments(arguments)
        .withoutVariables("PATH"::equalsIgnoreCase)
        .environment(Map.of("PATH", root.resolve("bin").toString()))
        .run();
  }
}
