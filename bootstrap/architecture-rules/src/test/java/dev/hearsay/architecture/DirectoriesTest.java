// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The top-level directories are layers, and the POMs depend on them in one direction only. */
class DirectoriesTest {
  /** A module may depend on its own directory, and on the directories in earlier rows. */
  private static final List<Set<String>> LAYERS =
      List.of(
          Set.of("gossip-domain"),
          Set.of("libraries"),
          Set.of("proto"),
          Set.of("gossip-application", "adapter-grpc", "adapter-crypto-bc", "adapter-metrics"),
          Set.of("extensions"),
          Set.of("peer"),
          Set.of("gossip-testkit"),
          Set.of("bootstrap"),
          Set.of("dist", ".ci"));

  private record Dependency(String from, String to, boolean isForTests) {
    boolean isAllowed() {
      return from.equals(to)
          || layerOf(to) < layerOf(from)
          // All tests may use the test kit, and the system tests use everything.
          || (isForTests && List.of(from, to).contains("gossip-testkit"));
    }

    private static int layerOf(String directory) {
      return IntStream.range(0, LAYERS.size())
          .filter(row -> LAYERS.get(row).contains(directory))
          .findFirst()
          .orElseThrow(() -> new AssertionError("add " + directory + " to a layer"));
    }
  }

  @Test
  void modulesDependOnlyOnEarlierLayers() throws Exception {
    assertThat(dependencies())
        .contains(new Dependency("peer", "gossip-application", false))
        .allMatch(Dependency::isAllowed);
  }

  @ParameterizedTest
  @CsvSource({
    "adapter-grpc, gossip-application, false",
    "adapter-grpc, extensions, true",
    "gossip-application, peer, false",
    "peer, gossip-testkit, false"
  })
  void rejectsADependencyOnTheSameOrALaterLayer(String from, String to, boolean isForTests) {
    assertThat(new Dependency(from, to, isForTests).isAllowed()).isFalse();
  }

  private static List<Dependency> dependencies() throws Exception {
    Map<String, Pom> poms = Pom.all();
    List<Dependency> found = new ArrayList<>();
    for (Pom pom : poms.values()) {
      for (Pom.Declared used : pom.dependencies()) {
        if (used.isHearsay()) {
          Pom to = Objects.requireNonNull(poms.get(used.artifact()), used.artifact());
          found.add(new Dependency(pom.directory(), to.directory(), used.scope().equals("test")));
        }
      }
    }
    return found;
  }
}
