// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hearsay.bootstrap.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

/**
 * Each published JAR declares the module name that Java would derive from its file name, because
 * applications already require that name.
 */
class ModuleNamesTest {
  private static final String PUBLISHED_JAR =
      "/project[parent/groupId='dev.hearsay' and not(packaging='pom')"
          + " and not(properties/maven.deploy.skip='true')]/artifactId";

  @Test
  void everyPublishedModuleIsNamedAfterItsArtifact() throws Exception {
    XPath xpath = XPathFactory.newInstance().newXPath();
    Map<String, String> names = new TreeMap<>();
    try (Stream<Path> files =
        Files.find(Repository.ROOT, 3, (file, _) -> file.endsWith("pom.xml"))) {
      for (Path file : files.toList()) {
        Document pom =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        String artifact = xpath.evaluate(PUBLISHED_JAR, pom);
        if (!artifact.isEmpty()) {
          names.put(artifact, xpath.evaluate("/project/properties/module.name", pom));
        }
      }
    }

    assertThat(names)
        .containsKeys("hearsay-embed", "gossip-testkit-containers")
        .allSatisfy((artifact, name) ->
            assertThat(name)
                .as("module.name of %s", artifact)
                .isEqualTo(artifact.replace('-', '.')));
  }

  @Test
  void everyMainJarDeclaresItsName() throws IOException {
    List<Path> jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.endsWith(".jar") && !entry.endsWith("-tests.jar"))
            .map(Path::of)
            .filter(jar -> jar.resolveSibling("").endsWith("target"))
            .toList();
    assumeFalse(jars.isEmpty(), "this build has not packaged the modules");

    for (Path file : jars) {
      String artifact = file.getFileName().toString().split("-\\d|\\.jar", 2)[0];
      try (JarFile jar = new JarFile(file.toFile())) {
        assertThat(jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name"))
            .as("module name of %s", file)
            .isEqualTo(artifact.replace('-', '.'));
      }
    }
  }
}
