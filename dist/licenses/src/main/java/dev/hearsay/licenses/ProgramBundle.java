// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Fills a directory with {@code hearsay.jar}, the libraries in its manifest, and their list. Usage:
 * {@code ProgramBundle CHECKOUT DIRECTORY}. The container test kit bundles that directory, so the
 * kit's POM must declare the same licenses.
 */
public final class ProgramBundle {
  private static final String KIT_POM = "dist/containers/pom.xml";

  private ProgramBundle() {}

  /** Replaces the contents of the directory. */
  public static void main(String[] args) throws IOException {
    Path checkout = Path.of(args[0]);
    Path built = checkout.resolve("bootstrap/target");
    Path bundle = Path.of(args[1]);
    delete(bundle);
    Files.createDirectories(bundle.resolve("lib"));

    ThirdPartyList list = new ThirdPartyList(Component.all());
    Set<String> licenses = new TreeSet<>();
    for (BundledJar jar : BundledJar.ofProgram(built)) {
      Files.copy(built.resolve(jar.location()), bundle.resolve(jar.location()));
      list.add(jar).forEach(component -> licenses.addAll(component.licenseIds()));
    }

    String pom = Files.readString(checkout.resolve(KIT_POM));
    licenses.stream()
        .filter(id -> !pom.contains("<name>" + id + "</name>"))
        .forEach(id -> list.addProblem(KIT_POM + " does not declare the license " + id));
    list.writeTo(bundle);
  }

  private static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
