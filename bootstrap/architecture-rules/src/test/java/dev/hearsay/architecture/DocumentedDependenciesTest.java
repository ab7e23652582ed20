// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the manual says about an artifact's dependencies agrees with the POMs. */
class DocumentedDependenciesTest {
  private static final Pattern COMPLETE_LIST =
      Pattern.compile("`([a-z-]+)`, which needs only ([^.|]+)");

  /** The manual's names for libraries. */
  private static final Map<String, String> NAMES =
      Map.of(
          "commons-io", "Commons IO",
          "jspecify", "JSpecify",
          "slf4j-api", "SLF4J",
          "snakeyaml-engine", "SnakeYAML Engine");

  private final Map<String, Pom> poms = Pom.all();

  DocumentedDependenciesTest() throws Exception {}

  @ParameterizedTest
  @ValueSource(strings = {"docs/howto/install.md", "docs/examples/README.md"})
  void listsOfLibrariesAreComplete(String page) {
    assertThat(COMPLETE_LIST.matcher(textOf(page)).results())
        .isNotEmpty()
        .allSatisfy(list ->
            assertThat(dependenciesOf(list.group(1)))
                .filteredOn(artifact -> !poms.containsKey(artifact))
                .map(artifact -> NAMES.getOrDefault(artifact, artifact))
                .as("the libraries of %s", list.group(1))
                .containsExactlyInAnyOrder(
                    list.group(2).strip().replace(" and ", ", ").split(", ", -1)));
  }

  @ParameterizedTest
  @CsvSource({
    "docs/howto/install.md, which includes picocli and Logback, hearsay, picocli, true",
    "docs/howto/install.md, which includes picocli and Logback, hearsay, logback-classic, true",
    "docs/howto/install.md, bring in H2's MVStore, hearsay, adapter-mvstore, true",
    "docs/howto/install.md, bring in H2's MVStore, hearsay-embed, adapter-mvstore, true",
    "docs/howto/install.md, but not `gossip-guice`, gossip-guice, adapter-mvstore, false",
    "docs/howto/install.md, plus an SLF4J provider, gossip-guice, logback-classic, false",
    "docs/howto/install.md, plus an SLF4J provider, hearsay-embed, logback-classic, false",
    "extensions/README.md, `gossip-guice` includes it, gossip-guice, adapter-disk, true"
  })
  void statementAboutOneDependencyHolds(
      String page, String statement, String artifact, String dependency, boolean isIncluded) {
    assertThat(textOf(page)).contains(statement);
    assertThat(dependenciesOf(artifact).contains(dependency)).isEqualTo(isIncluded);
  }

  private static String textOf(String page) {
    return String.join(" ", Repository.read(page).lines().toList());
  }

  /** Returns the modules that an artifact brings in, and the libraries that they declare. */
  private Set<String> dependenciesOf(String artifact) {
    Set<String> found = new TreeSet<>();
    List.of("hearsay-parent", artifact).forEach(module -> collect(module, found));
    return found;
  }

  private void collect(String module, Set<String> found) {
    for (Pom.Declared each : requireNonNull(poms.get(module), module).dependencies()) {
      if (each.isTransitive() && found.add(each.artifact()) && each.isHearsay()) {
        collect(each.artifact(), found);
      }
    }
  }
}
