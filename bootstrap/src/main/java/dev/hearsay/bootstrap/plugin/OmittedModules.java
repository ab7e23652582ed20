// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The JDK modules that the container image omits. A Java runtime knows nothing about the modules
 * that it lacks, so {@code ImageFiles} lists their packages in a file when it creates the image.
 */
final class OmittedModules {
  private static final String ADVICE =
      "the image lacks the JDK module %1$s: build the image with --build-arg JDK_MODULES=%1$s, or"
          + " in a test, use new HearsayNetwork(HearsayImage.withModules(\"%1$s\"))";

  private OmittedModules() {}

  /** Returns advice on how to add the module whose absence caused a failure, if there is one. */
  static Optional<String> adviceFor(Throwable failure) {
    Properties moduleByPackage = new Properties();
    Path file = Path.of(System.getProperty("java.home"), "conf", "omitted-packages.properties");
    try (Reader lines = Files.newBufferedReader(file)) {
      moduleByPackage.load(lines);
    } catch (IOException notTheImage) {
      return Optional.empty();
    }
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .filter(ClassNotFoundException.class::isInstance)
        .map(missing -> String.valueOf(missing.getMessage()).replaceFirst("\\.[^.]++$", ""))
        .flatMap(name -> Stream.ofNullable(moduleByPackage.getProperty(name)))
        .findFirst()
        .map(ADVICE::formatted);
  }
}
