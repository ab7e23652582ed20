// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import dev.hearsay.bootstrap.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * A module's POM.
 *
 * @param directory the top-level directory that contains the module
 * @param dependencies the dependencies that the POM itself declares
 */
record Pom(String directory, List<Declared> dependencies) {

  /** A declared dependency, whose scope is empty if it is the default. */
  record Declared(String group, String artifact, String scope, boolean isOptional) {
    boolean isHearsay() {
      return group.equals("dev.hearsay");
    }

    /** Returns whether the module's users get this dependency too. */
    boolean isTransitive() {
      return !isOptional && !scope.equals("test") && !scope.equals("provided");
    }
  }

  /** Returns the repository's POMs by their artifact IDs. */
  static Map<String, Pom> all() throws Exception {
    XPath xpath = XPathFactory.newInstance().newXPath();
    Map<String, Pom> poms = new TreeMap<>();
    try (Stream<Path> files =
        Files.find(Repository.ROOT, 3, (file, _) -> file.endsWith("pom.xml"))) {
      for (Path file : files.toList()) {
        Document pom =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        NodeList used =
            (NodeList)
                xpath.evaluate("/project/dependencies/dependency", pom, XPathConstants.NODESET);
        List<Declared> dependencies = new ArrayList<>();
        for (int i = 0; i < used.getLength(); i++) {
          Node each = used.item(i);
          dependencies.add(
              new Declared(
                  xpath.evaluate("groupId", each),
                  xpath.evaluate("artifactId", each),
                  xpath.evaluate("scope", each),
                  xpath.evaluate("optional", each).equals("true")));
        }
        poms.put(
            xpath.evaluate("/project/artifactId", pom),
            new Pom(Repository.ROOT.relativize(file).getName(0).toString(), dependencies));
      }
    }
    return poms;
  }
}
