// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.model.ContainerConfig;
import dev.hearsay.bootstrap.ImageCheck;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.DockerClientFactory;

/** Properties of the container image. */
@WithEngine
@Tag("slow")
final class NodeImageIT {
  private static final long MAX_BYTES = 180_000_000;

  private final String image = ImageUnderTest.name();
  private final DockerClient engine = DockerClientFactory.instance().client();
  private final InspectImageResponse details = engine.inspectImageCmd(image).exec();
  private final ContainerConfig config = Objects.requireNonNull(details.getConfig());

  @Test
  void imageIsSmall() {
    assertThat(details.getSize()).isLessThan(MAX_BYTES);
  }

  @Test
  void listsItsLibrariesAndHasTheLicensesThatTheListCites() {
    String container = engine.createContainerCmd(image).exec().getId();
    try {
      String list = fileIn(container, "/opt/hearsay/THIRD-PARTY.txt");

      assertThat(list).contains("lib/protobuf-java-", "H2 MVStore", "/usr/bin/env", "libc.so.6");
      assertThat(fileIn(container, "/opt/hearsay/LICENSE")).contains("Apache License");
      if (Files.exists(Path.of("/usr/share/doc/libc6/copyright"))) {
        assertThat(list)
            .contains("see /usr/share/doc/libc6/copyright")
            .doesNotContain("has no copyright files");
        assertThat(fileIn(container, "/usr/share/doc/coreutils/copyright"))
            .contains("common-licenses/GPL");
        assertThat(fileIn(container, "/usr/share/common-licenses/LGPL-2.1"))
            .contains("LESSER GENERAL PUBLIC");
      }
    } finally {
      engine.removeContainerCmd(container).exec();
    }
  }

  /** Returns a TAR archive with the file, as text. */
  private String fileIn(String container, String path) {
    try (InputStream archive = engine.copyArchiveFromContainerCmd(container, path).exec()) {
      return new String(archive.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void runsWithoutRootRights() {
    assertThat(config.getUser()).isEqualTo("10001:10001");
  }

  @Test
  void healthIsCheckedAtMostTwiceAMinute() {
    assertThat(Objects.requireNonNull(config.getHealthcheck()).getInterval())
        .isGreaterThanOrEqualTo(Duration.ofSeconds(30).toNanos());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-XX:+UseG1GC",
        "-XX:+UseZGC",
        "-XX:StartFlightRecording=filename=node.jfr",
        "-Dcom.sun.management.jmxremote",
        "--add-modules=java.instrument"
      })
  void programStartsWithWhatPlatformsSetForAllJavaPrograms(String options) {
    outputOf("--env", "JAVA_TOOL_OPTIONS=" + options, image, "--version");
  }

  /** The check finds no node here, and says nothing, unlike a JVM that cannot start. */
  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"})
  void healthCheckStartsWithoutTheAgentsOfTheNode(String variable) {
    List<String> check =
        Objects.requireNonNull(Objects.requireNonNull(config.getHealthcheck()).getTest());
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--env", variable + "=-javaagent:/missing.jar"));
    arguments.addAll(List.of("--entrypoint", check.get(1), image));
    arguments.addAll(check.subList(2, check.size()));

    assertThat(errorOf(arguments.toArray(String[]::new))).isEmpty();
  }

  /** The machine code of some versions of Java in it would end the program on other processors. */
  @Test
  void cacheOfClassesHasNoMachineCode() {
    assertThat(
            outputOf(
                "--entrypoint=/opt/hearsay/runtime/bin/java",
                image,
                "-XX:AOTCache=/opt/hearsay/hearsay.aot",
                "-Xlog:aot+codecache+init=info:stdout",
                "--enable-native-access=ALL-UNNAMED",
                "-jar",
                "/opt/hearsay/hearsay.jar",
                "--version"))
        .contains("AOT Code Cache is empty");
  }

  @Test
  void filesMayHaveUmlautsInTheirNames(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("core.yaml"), "peer: {}");

    String output =
        errorOf(
            "--volume",
            file + ":/etc/hearsay/büro.yaml:ro",
            image,
            "check",
            "--config",
            "/etc/hearsay/büro.yaml");

    assertThat(output).startsWith("hearsay: /etc/hearsay/büro.yaml: peer.mspConfigPath");
  }

  /** There is no node here. The agent would end another Java. */
  @Test
  void commandsAskTheNodeFromWithinItsContainer() {
    assertThat(
            errorOf(
                "--env=JAVA_TOOL_OPTIONS=-javaagent:/missing.jar",
                "--entrypoint=hearsay",
                image,
                "members"))
        .startsWith("hearsay: no node responds")
        .hasLineCount(1);
  }

  /** These are the limits of the restricted Pod Security profile, with an arbitrary user ID. */
  @Test
  void commandsWorkInARestrictedContainer() {
    assertThat(
            errorOf(
                "--read-only",
                "--user=54321:54321",
                "--cap-drop=ALL",
                "--security-opt=no-new-privileges",
                "--entrypoint=hearsay",
                image,
                "channels"))
        .startsWith("hearsay: no node responds")
        .hasLineCount(1);
  }

  @Test
  void programStartsSilentlyIfTheTrainingRunLeftNoCache() {
    assertThat(
            outputOf(
                "--entrypoint=java",
                image,
                "-XX:AOTCache=/opt/hearsay/missing.aot",
                "-jar",
                "/opt/hearsay/hearsay.jar",
                "--version"))
        .doesNotContainIgnoringCase("aot");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--read-only", "--volume=/dev/null:/usr/bin/env"})
  void buildTimeCheckDetectsABrokenImage(String defect) {
    assertThat(
            errorOf(
                defect,
                "--entrypoint=java",
                image,
                "-cp",
                "/opt/hearsay/hearsay.jar",
                ImageCheck.class.getName(),
                "/var/hearsay"))
        .startsWith("the image does not work: ");
  }

  /** This is how the manual of earlier versions asks it. */
  @Test
  void commandsCanBeGivenToJava() {
    assertThat(errorOf("--entrypoint=java", image, "-jar", "/opt/hearsay/hearsay.jar", "members"))
        .startsWith("hearsay: no node responds")
        .hasLineCount(1);
  }

  @Test
  void logbackCanBeConfiguredByAFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("logback.xml"),
            """
            <configuration>
              <statusListener class="ch.qos.logback.core.status.OnConsoleStatusListener"/>
              <root level="ERROR"/>
            </configuration>
            """);

    String output =
        errorOf(
            "--volume",
            file + ":/etc/hearsay/logback.xml:ro",
            "--env",
            "JAVA_TOOL_OPTIONS=-Dlogback.configurationFile=/etc/hearsay/logback.xml",
            image,
            "demo",
            "--transport",
            "memory",
            "--duration",
            "1ms");

    assertThat(output).contains("Setting level of ROOT logger to ERROR");
  }

  @Test
  void configurationErrorIsOneLine() {
    String output = errorOf(image);

    assertThat(output).startsWith("hearsay: ").contains("/etc/hearsay/msp").hasLineCount(1);
  }

  /** Many platforms permit no other: then nothing can be copied to /tmp. */
  @Test
  void readOnlyContainerHasNativeCode(@TempDir Path folder) {
    Member peer = new NodeFolder(folder).peer(0);

    outputOf(
        "--read-only",
        "--user=0",
        "--volume=" + peer.mspFolder() + ":/etc/hearsay/msp:ro",
        "--volume=" + peer.tlsFolder() + ":/etc/hearsay/tls:ro",
        "--env=CORE_PEER_LOCALMSPID=Org1MSP",
        "--env=CORE_PEER_GOSSIP_ENDPOINT=localhost:7051",
        "--env=CORE_HEARSAY_SIGNATUREPROVIDER=corretto",
        image,
        "check",
        "--config=/etc/hearsay/core.yaml");
  }

  @Test
  void commandThatNeedsTemporaryFilesSaysSo() {
    assertThat(errorOf("--read-only", image, "demo", "--blocks=1"))
        .contains("hearsay: cannot create a temporary directory");
  }

  /** Runs a container that must succeed, and returns its output. */
  private static String outputOf(String... arguments) {
    return runContainer(arguments).expectSuccess().strip();
  }

  /** Runs a container that must fail, and returns its output. */
  private static String errorOf(String... arguments) {
    CommandResult result = runContainer(arguments);
    assertThat(result.exitCode()).as(result.text()).isNotZero();
    return result.text().strip();
  }

  private static CommandResult runContainer(String... arguments) {
    return ChildProcess.of("docker", "run", "--rm").arguments(arguments).run();
  }
}
