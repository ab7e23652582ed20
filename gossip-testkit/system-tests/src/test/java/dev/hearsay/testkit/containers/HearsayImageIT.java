// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.containers.WithEngine;
import dev.hearsay.fixtures.process.ChildProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/** Builds the node image from a JDK image, which the other tests do not do. */
@WithEngine
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "puts this machine's JDK into an image")
final class HearsayImageIT {
  private static final String STAND_IN = "hearsay-jdk:stand-in";

  /** A module that no other test asks for, so that the image does not exist yet. */
  private static final String MODULE = "jdk.sctp";

  private final DockerClient engine = ContainerEngine.client();

  @AfterEach
  void removeImages() {
    engine.listImagesCmd().withLabelFilter(ImageCleanup.PROJECT_LABEL).exec().stream()
        .filter(image ->
            image.getLabels().getOrDefault(ImageCleanup.PROJECT_LABEL, "").endsWith(MODULE))
        .forEach(image -> engine.removeImageCmd(image.getId()).exec());
    if (ContainerEngine.hasImage(engine, STAND_IN)) {
      engine.removeImageCmd(STAND_IN).exec();
    }
  }

  /** Every user of macOS and Windows builds the image in this way. */
  @Test
  void twoJvmsBuildFromAJdkImageAtOnce() {
    ChildProcess.of(Repository.file(".ci/lib/jdk-image").toString(), STAND_IN)
        .run()
        .expectSuccess();
    List<String> before = firstStages();

    try (ChildProcess one = buildInAnotherJvm().start();
        ChildProcess other = buildInAnotherJvm().start()) {
      for (ChildProcess each : List.of(one, other)) {
        int exitCode = each.awaitExit();
        assertThat(each.output()).contains("using " + STAND_IN, "blocks [1]");
        assertThat(exitCode).isZero();
      }
    }

    assertThat(firstStages()).isSubsetOf(before);
  }

  private List<String> firstStages() {
    return engine.listImagesCmd().withLabelFilter("dev.hearsay").exec().stream()
        .map(image -> image.getId())
        .toList();
  }

  private static ChildProcess buildInAnotherJvm() {
    return ChildProcess.of(
            ChildProcess.JAVA,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            ChildProcess.CLASS_PATH,
            HearsayImageIT.class.getName())
        .environment(Map.of("TESTCONTAINERS_IMAGE_SUBSTITUTOR", StandIn.class.getName()))
        .timeout(Duration.ofMinutes(15));
  }

  /** Builds the image, and passes a block between two of its nodes. */
  public static void main(String[] args) {
    String image = HearsayImage.provide(/* usesHostJdk= */ () -> false, MODULE);
    try (HearsayNetwork network = HearsayNetwork.of(image).organization("Org1MSP", 2).start()) {
      network.publish("hello");
      network.awaitBlocks();
      System.out.println("blocks " + network.node("peer1.org1").blocks());
    }
  }

  /** Replaces the Dockerfile's base image, so that nothing is pulled. */
  public static final class StandIn extends ImageNameSubstitutor {
    @Override
    public DockerImageName apply(DockerImageName original) {
      if (!original.getRepository().equals("eclipse-temurin")) {
        return original;
      }
      System.out.println("using " + STAND_IN);
      return DockerImageName.parse(STAND_IN);
    }

    @Override
    protected String getDescription() {
      return "a local stand-in for the JDK image";
    }
  }
}
