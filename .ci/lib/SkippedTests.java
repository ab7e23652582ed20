// SPDX-License-Identifier: Apache-2.0

// A tool that reports why Maven skipped tests. It prints one line for each reason, along with the
// affected classes. `.ci/run` runs it from source in the root directory.

import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Maven always skips these tests, because {@code .ci/fabric} runs them once for each Fabric
 * release.
 */
static final String INTEROPERABILITY = "dev.hearsay.bootstrap.interop.";

void main() throws IOException, ParserConfigurationException, SAXException {
  DocumentBuilder xml = DocumentBuilderFactory.newInstance().newDocumentBuilder();
  Map<String, SortedSet<String>> classesByReason = new TreeMap<>();
  for (Path report : reports()) {
    NodeList skipped = xml.parse(report.toFile()).getElementsByTagName("skipped");
    for (int i = 0; i < skipped.getLength(); i++) {
      Element skip = (Element) skipped.item(i);
      String name = ((Element) skip.getParentNode()).getAttribute("classname");
      if (!name.startsWith(INTEROPERABILITY)) {
        classesByReason
            .computeIfAbsent(reason(skip), reason -> new TreeSet<>())
            .add(name.substring(name.lastIndexOf('.') + 1));
      }
    }
  }
  classesByReason.forEach(
      (reason, classes) -> IO.println("tests in " + String.join(", ", classes) + ": " + reason));
}

List<Path> reports() throws IOException {
  try (Stream<Path> files = Files.walk(Path.of("."), 5)) {
    return files.filter(file -> file.getFileName().toString().startsWith("TEST-")).toList();
  }
}

/**
 * Returns the reason for a skipped test. A JUnit condition puts the reason in the report's {@code
 * message} attribute, whereas a failed assumption puts it in the stack trace.
 */
String reason(Element skip) {
  String text = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
  return text.strip()
      .lines()
      .findFirst()
      .orElse("no reason given")
      .replaceFirst(".*Assumption failed: ", "");
}
