// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** The top-level directories depend on each other in one direction only, apart from tests. */
class DirectoriesTest {
  private static final String DEPENDENCIES =
      "/project/dependencies/dependency[groupId='dev.hearsay' and not(scope='test')]/artifactId";

  private final XPath xpath = XPathFactory.newInstance().newXPath();

  @Test
  void noDirectoryDependsOnItselfThroughAnother() throws Exception {
    Map<String, Set<String>> dependencies = dependenciesByDirectory();

    assertThat(dependencies.get("gossip-testkit")).contains("peer", "extensions");
    assertThat(inOrAboveACycle(dependencies)).isEmpty();
  }

  @Test
  void reportsACycle() {
    assertThat(inOrAboveACycle(Map.of("a", Set.of("b"), "b", Set.of("a", "c"), "c", Set.of())))
        .containsExactly("a", "b");
  }

  /** What is left after repeatedly removing the directories that depend on no remaining one. */
  private static Set<String> inOrAboveACycle(Map<String, Set<String>> dependencies) {
    Set<String> left = new TreeSet<>(dependencies.keySet());
    for (int round = 0; round < dependencies.size(); round++) {
      left.removeIf(name -> Collections.disjoint(dependencies.getOrDefault(name, Set.of()), left));
    }
    return left;
  }

  private Map<String, Set<String>> dependenciesByDirectory() throws Exception {
    Map<String, String> directories = new HashMap<>();
    Map<String, Set<String>> artifacts = new HashMap<>();
    try (Stream<Path> files =
        Files.find(Repository.ROOT, 3, (file, ignored) -> file.endsWith("pom.xml"))) {
      for (Path file : files.toList()) {
        String directory = Repository.ROOT.relativize(file).getName(0).toString();
        Document pom =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        directories.put(xpath.evaluate("/project/artifactId", pom), directory);
        NodeList used = (NodeList) xpath.evaluate(DEPENDENCIES, pom, XPathConstants.NODESET);
        for (int i = 0; i < used.getLength(); i++) {
          artifacts
              .computeIfAbsent(directory, ignored -> new TreeSet<>())
              .add(used.item(i).getTextContent());
        }
      }
    }
    Map<String, Set<String>> dependencies = new HashMap<>();
    artifacts.forEach((directory, used) ->
        dependencies.put(
            directory,
            used.stream()
                .map(artifact -> directories.getOrDefault(artifact, directory))
                .filter(other -> !other.equals(directory))
                .collect(Collectors.toSet())));
    return dependencies;
  }
}
