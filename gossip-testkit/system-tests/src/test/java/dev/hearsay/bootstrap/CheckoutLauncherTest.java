// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script of a checkout, in one with a single source, whose build fails. */
@EnabledOnOs(
    value = {OS.LINUX, OS.MAC},
    disabledReason = "needs bash")
@Tag("slow")
class CheckoutLauncherTest {
  private static final String STARTED = "started\n";

  @TempDir private Path root;
  private Path jar;
  private Path source;

  @BeforeEach
  void makeABuiltCheckout() throws IOException {
    root = root.toRealPath();
    write("hearsay", Repository.read("hearsay"));
    write(".ci/find-jdk", "#!/bin/sh\necho /jdk\n");
    write("dist/archive/src/hearsay", "#!/bin/sh\necho started\n");
    write("bin/mvn", "#!/bin/sh\necho '[ERROR] no network'\nexit 1\n");
    write("pom.xml", "<project/>");
    source = write("bootstrap/src/main/Main.java", "class Main {}");
    Files.createDirectories(root.resolve("bootstrap/target/lib"));
    jar = write("bootstrap/target/hearsay.jar", "");
  }

  @Test
  void copyRunsWithoutABuildAlthoughItsFilesHaveNewTimes() throws Exception {
    assertThat(run("hearsay")).isEqualTo(STARTED);

    makeNewerThanTheJar(source);

    assertThat(run("hearsay")).isEqualTo(STARTED);
  }

  @Test
  @Tag("smoke")
  void copyRunsRightAfterTheFirstBuild() throws Exception {
    Files.delete(jar);
    write("bin/mvn", "#!/bin/sh\necho built >bootstrap/target/hearsay.jar\n");
    assertThat(run("hearsay")).contains("building").endsWith(STARTED);

    makeNewerThanTheJar(source);

    assertThat(run("hearsay")).isEqualTo(STARTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"proto", "peer/a", "extensions/a", "libraries/a", "gossip-testkit/a"})
  void changedSourceIsBuilt(String module) throws Exception {
    source = write(module + "/src/main/Main.java", "class Main {}");
    makeNewerThanTheJar(jar);
    assertThat(run("hearsay")).isEqualTo(STARTED);

    Files.writeString(source, "class Main { int changed; }");
    makeNewerThanTheJar(source);

    assertThat(run("hearsay"))
        .contains("hearsay: building", "no network", "to use the previous build", "touch '" + jar)
        .doesNotContain(STARTED);
  }

  @Test
  void playBuildsThePageOnlyIfItIsMissingOrStale() throws Exception {
    Files.createDirectories(root.resolve("gossip-testkit/browser/target"));
    write("bin/mvn", "#!/bin/sh\n");
    write("play", "#!/bin/sh\n\"$(dirname \"$0\")/hearsay\" play loss\n");
    write("help", "#!/bin/sh\n\"$(dirname \"$0\")/hearsay\" play --help\n");

    assertThat(run("help")).isEqualTo(STARTED);
    assertThat(run("play"))
        .contains("building hearsay.html")
        .doesNotContain("hearsay.jar")
        .endsWith(STARTED);
    assertThat(run("play")).isEqualTo(STARTED);

    Files.writeString(source, "class Main { int changed; }");
    makeNewerThanTheJar(source);

    assertThat(run("play")).contains("building hearsay.html").endsWith(STARTED);
  }

  @Test
  void buildIgnoresJvmOptionsWithWhichMavenCannotStart() throws Exception {
    Files.delete(jar);
    write("bin/mvn", "#!/bin/sh\n[ -z \"$JAVA_TOOL_OPTIONS\" ]\n");
    write("dist/archive/src/hearsay", "#!/bin/sh\necho started with $JAVA_TOOL_OPTIONS\n");
    write("with-options", "#!/bin/sh\nJAVA_TOOL_OPTIONS=-Xms1g \"$(dirname \"$0\")/hearsay\"\n");

    assertThat(run("with-options")).contains("started with -Xms1g");
  }

  @Test
  void mavenThatDoesNotStartIsExplained() throws Exception {
    Files.delete(jar);
    write("bin/mvn", "#!/bin/sh\necho 'Unrecognized option: -ntp'\nexit 1\n");

    assertThat(run("hearsay")).contains("Unrecognized option", "install Maven 3.10 or newer");
  }

  @Test
  void mavenThatIsTooOldForAPluginIsToldTheVersionThatTheBuildNeeds() throws Exception {
    Files.delete(jar);
    write("bin/mvn", "#!/bin/sh\necho '[ERROR] requires Maven version 3.6.3'\nexit 1\n");

    assertThat(run("hearsay")).contains("install Maven 3.10 or newer").doesNotContain("3.6.3");
  }

  @Test
  void linkToTheScriptFindsTheCheckout() throws Exception {
    Files.createSymbolicLink(root.resolve("bin/my link"), Path.of("../hearsay"));

    assertThat(run("bin/my link")).isEqualTo(STARTED);
  }

  @Test
  void otherScriptsNeedNoExecutePermission() {
    for (String script : Set.of(".ci/find-jdk", "dist/archive/src/hearsay")) {
      assertThat(root.resolve(script).toFile().setExecutable(false, false)).isTrue();
    }

    assertThat(run("hearsay")).isEqualTo(STARTED);
  }

  /** As services and scheduled jobs start it. */
  @Test
  void runsWithoutAHomeFolder() throws Exception {
    write(".ci/find-jdk", Repository.read(".ci/find-jdk"));

    assertThat(run("hearsay", "HOME", "JAVA_HOME", "JAVA25_HOME"))
        .matches("(?s)started\n|hearsay requires JDK.*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ".jdks/temurin-99", "Library/Java/JavaVirtualMachines/temurin-99/Contents/Home",
        "brew/opt/openjdk@99/libexec", "brew/opt/openjdk/libexec/openjdk.jdk/Contents/Home"
      })
  void jdkIsFoundWhereInstallersPutIt(String home) throws IOException {
    write(home + "/bin/javac", "");
    write(home + "/release", "JAVA_VERSION=\"99.0.1\"\n");

    assertThat(findJdk("99")).isEqualTo(root.resolve(home) + "\n");
    assertThat(findJdk("100")).contains("requires JDK 100 or newer", "JDK 99 in " + root);
  }

  private String findJdk(String minimum) {
    return ChildProcess.of(Repository.file(".ci/find-jdk").toString(), minimum)
        .environment(Map.of("HOME", root.toString(), "HOMEBREW_PREFIX", root + "/brew"))
        .run()
        .text();
  }

  private void makeNewerThanTheJar(Path file) throws IOException {
    long jarMillis = Files.getLastModifiedTime(jar).toMillis();
    Files.setLastModifiedTime(
        file, FileTime.fromMillis(jarMillis + Duration.ofMinutes(1).toMillis()));
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  private String run(String script, String... missing) {
    return ChildProcess.of(root.resolve(script).toString())
        .withoutVariables(Set.of(missing)::contains)
        .environment(Map.of("PATH", root.resolve("bin") + ":" + System.getenv("PATH")))
        .run()
        .text();
  }
}
