// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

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

  private static final String DEPENDENCIES =
      "/project/dependencies/dependency[groupId='dev.hearsay']";

  private final XPath xpath = XPathFactory.newInstance().newXPath();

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

  private List<Dependency> dependencies() throws Exception {
    Map<String, String> directories = new HashMap<>();
    Map<Document, String> poms = new HashMap<>();
    try (Stream<Path> files =
        Files.find(Repository.ROOT, 3, (file, _) -> file.endsWith("pom.xml"))) {
      for (Path file : files.toList()) {
        String directory = Repository.ROOT.relativize(file).getName(0).toString();
        Document pom =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        directories.put(xpath.evaluate("/project/artifactId", pom), directory);
        poms.put(pom, directory);
      }
    }
    List<Dependency> found = new ArrayList<>();
    for (Map.Entry<Document, String> pom : poms.entrySet()) {
      NodeList used = (NodeList) xpath.evaluate(DEPENDENCIES, pom.getKey(), XPathConstants.NODESET);
      for (int i = 0; i < used.getLength(); i++) {
        String artifact = xpath.evaluate("artifactId", used.item(i));
        String to = Objects.requireNonNull(directories.get(artifact), artifact);
        boolean isForTests = xpath.evaluate("scope", used.item(i)).equals("test");
        found.add(new Dependency(pom.getValue(), to, isForTests));
      }
    }
    return found;
  }
}
