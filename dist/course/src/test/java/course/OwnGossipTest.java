// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks exercise 9. Each part has an experiment, which reports a broken rule to its {@link
 * Cluster} and returns its figures by name.
 */
@ExtendWith(EndlessLoops.class)
@TestMethodOrder(OrderAnnotation.class)
class OwnGossipTest {

  /** Grading uses the original files, so code that needs an addition would not compile there. */
  @BeforeAll
  static void givenTypesAreUnchanged() {
    assertMembers(Message.class, 8);
    assertMembers(Node.class, 7);
    assertMembers(Protocol.class, 3);
  }

  private static void assertMembers(Class<?> type, int count) {
    Stream<Member> members =
        Stream.<Member[]>of(
                type.getDeclaredFields(), type.getDeclaredMethods(), type.getDeclaredConstructors())
            .flatMap(Stream::of);
    assertThat(
            members.filter(member -> !member.isSynthetic()).count()
                + type.getDeclaredClasses().length)
        .withFailMessage(
            "undo your changes to %s.java, because grading uses the original file",
            type.getSimpleName())
        .isEqualTo(count);
  }

  /** Part 1. */
  @Test
  @Order(1)
  void push() {
    new Part("9.1", "Push", PushExperiment::run, /* isPushOnly= */ true).check();
  }

  /** Part 2. */
  @Test
  @Order(2)
  void repair() {
    new Part("9.2", "Anti-entropy", RepairExperiment::run, /* isPushOnly= */ false).check();
  }

  /** Part 3. */
  @Test
  @Order(3)
  void detect() {
    new Part("9.3", "Failure detector", DetectionExperiment::run, /* isPushOnly= */ false).check();
  }

  /** Hearsay's nodes take much longer to simulate, so they take part in only one run. */
  private static boolean comparesWithHearsay(Run run) {
    return run.number() == 1;
  }

  private record Part(
      String name,
      String title,
      Function<Cluster, Map<String, Double>> experiment,
      boolean isPushOnly) {

    void check() {
      List.of("svg", "txt").forEach(type -> file(type).toFile().delete());
      List<Run> runs = Run.selected();
      boolean isReplay = runs.size() == 1;
      for (Run run : runs) {
        OwnCluster own = new OwnCluster(run, !isPushOnly);
        Map<String, Double> figures = own.undergo(experiment);
        if (!isReplay && run.equals(runs.getFirst())) {
          requireRepeatable(own);
        }
        if (!isReplay && !figures.isEmpty() && comparesWithHearsay(run)) {
          print(figures, experiment.apply(new HearsayCluster(run, isPushOnly)));
        }
        Optional<Counterexample> failure = own.counterexample();
        if (failure.isPresent()) {
          explain(run, new Diagram(own.trace, failure.get()));
          throw new AssertionError(
              "Run " + run.number() + ": " + failure.get().getMessage(), failure.get());
        }
      }
    }

    private void requireRepeatable(OwnCluster first) {
      OwnCluster second = new OwnCluster(first.run, !isPushOnly);
      second.undergo(experiment);
      if (!first.trace.events.equals(second.trace.events)) {
        throw new AssertionError(
            "your protocol behaved differently in two identical runs. It must not depend on"
                + " threads, the real clock, state outside its node, a Random without a seed (which"
                + " Collections.shuffle(list) uses), or the iteration order of a HashSet or HashMap"
                + " whose keys do not define hashCode");
      }
    }

    private void explain(Run run, Diagram diagram) {
      try {
        Files.createDirectories(file("svg").getParent());
        System.out.println("Diagram:  " + Files.writeString(file("svg"), diagram.svg()));
        System.out.println("Messages: " + Files.writeString(file("txt"), diagram.text()));
      } catch (IOException e) {
        System.out.println("Cannot write the diagram: " + e);
      }
      System.out.printf("Repeat:   ./check %s --run %s%n", name, run.number());
    }

    private Path file(String type) {
      return Path.of(System.getProperty("check.project", ""), "target", "counterexamples")
          .resolve(name + "." + type)
          .toAbsolutePath();
    }

    private void print(Map<String, Double> own, Map<String, Double> hearsay) {
      System.out.printf("%-30s %8s %8s%n", title, "yours", "Hearsay");
      own.forEach((measure, figure) ->
          System.out.printf(
              "%-30s %8s %8s%n", measure, format(figure), format(hearsay.get(measure))));
    }

    private static String format(double figure) {
      return Double.isInfinite(figure) ? "never" : String.format(Locale.ROOT, "%.2f", figure);
    }
  }
}
