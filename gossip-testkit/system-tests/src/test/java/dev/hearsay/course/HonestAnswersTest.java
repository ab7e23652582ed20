// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static dev.hearsay.course.CourseProject.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of exercise 10 accept correct work in any style, and explain a mistake briefly. */
@Tag("slow")
class HonestAnswersTest {
  private static final String TESTS = "src/test/java/detector/";
  private static final String MODULE = "src/main/java/detector/DetectorModule.java";

  @TempDir private Path directory;

  @Test
  void testsMayUseAFixedClockAndOverrideTheModule() throws IOException {
    String tests =
        """
        @Test void fixedClock() {
          var zone = java.time.ZoneOffset.UTC;
          var fixed = java.time.Clock.fixed(java.time.Instant.EPOCH, zone);
          Clock clock = () -> java.time.Instant.now(fixed).toEpochMilli();
          assertThat(create(List.of("y"), clock, memory.join("x")).suspects())
              .as(getClass().getSimpleName()).isEmpty();
        }

        @Test void overriddenModule() {
          var module = new DetectorModule("x", java.util.Map.of("x", new java.net.InetSocketAddress(1)));
          var overridden = com.google.inject.util.Modules.override(module).with(binder -> {
            binder.bind(Clock.class).toInstance(() -> 0);
            binder.bind(Network.class).toInstance(memory.join("x"));
          });
          com.google.inject.Guice.createInjector(overridden).getInstance(Detector.class).tick();
        }

        private void tickAt(\
        """;

    CourseProject.solved(directory)
        .edit(TESTS + "DetectorTest.java", "private void tickAt(", tests)
        .check("10.2")
        .expectSuccess();
  }

  @Test
  void missingBindingIsExplainedInOneLine() throws IOException {
    CourseProject project =
        CourseProject.solved(directory)
            .edit(MODULE, "@Provides\n  @Singleton\n  Network", "Network");

    assertThat(project.check("10.4").out().lines())
        .singleElement()
        .asString()
        .startsWith("FAIL 10.4: Guice cannot use DetectorModule: No implementation for");
  }

  @Test
  void ruleIsCheckedWithoutTheModuleAndAllItsMistakesAreListed() throws IOException {
    CourseProject project =
        CourseProject.solved(directory)
            .write(MODULE, "does not compile")
            .edit(TESTS + "ArchitectureTest.java", "System.class,", "");

    assertThat(project.check("10.5").out())
        .contains("System.nanoTime()", "System.currentTimeMillis()", "the first of the 3 mistakes");
  }

  @Test
  @Tag("nightly")
  void mistakeInTheDetectorThatItsTestsMissCostsOnlyPartOne() throws IOException {
    CourseProject project =
        CourseProject.solved(directory)
            .edit(
                "src/main",
                "= now + INTERVAL_MILLIS",
                "= now + INTERVAL_MILLIS; if (lastHeard.size() == 7) nextHeartbeat++");

    assertThat(reasonOf(project.check("10.1"))).contains("1000 ms after the previous heartbeats");
    project.check("10.2").expectSuccess();
    project.check("10.4").expectSuccess();
  }
}
