// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.conventions.SourceTree;
import dev.hearsay.domain.InternalApi;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks {@code public-types.txt}, which separates the public API from the internals. */
class PublicTypesTest {
  private static final String LIST = "public-types.txt";
  private static final String SOURCE_ROOT = "/src/main/java/dev/hearsay/";

  /** The packages that applications import with a wildcard, alongside Hearsay's packages. */
  private static final List<String> IMPORTED_TOO =
      List.of("java.util", "java.util.concurrent", "java.time", "java.nio.file", "io.grpc");

  @Test
  void listIsSortedAndHasNoDuplicates() throws IOException {
    assertThat(listedNames()).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void everyPublicTypeIsEitherListedOrInternal() throws IOException {
    List<Class<?>> listed = listedTypes();
    List<Class<?>> handwritten =
        SourceTree.ofTheRepository().production().stream()
            .map(SourceTree::unixPath)
            .filter(file -> file.contains(SOURCE_ROOT))
            .map(file -> file.substring(file.indexOf("dev/hearsay/"), file.lastIndexOf('.')))
            .<Class<?>>flatMap(name -> findPublic(name.replace('/', '.')).stream())
            .toList();

    assertThat(handwritten).hasSizeGreaterThan(500);
    assertThat(handwritten.stream().filter(type -> listed.contains(type) == isInternal(type)))
        .as("types that need exactly one of a line in %s and @InternalApi", LIST)
        .isEmpty();
  }

  @Test
  void noTypeHidesOneThatProgramsImportToo() throws IOException {
    List<String> hidden =
        listedTypes().stream()
            .flatMap(type -> IMPORTED_TOO.stream().map(other -> other + "." + type.getSimpleName()))
            .filter(other -> find(other).isPresent())
            .toList();

    assertThat(hidden).isEmpty();
  }

  /** Returns the types of the public API, and fails if the list has a name that is not one. */
  static List<Class<?>> listedTypes() throws IOException {
    List<String> names = listedNames();
    assertThat(names.stream().filter(name -> findPublic(name).isEmpty()))
        .as("names in %s that are not public types; rename or remove their lines", LIST)
        .isEmpty();
    return names.stream().<Class<?>>map(name -> find(name).orElseThrow()).toList();
  }

  private static List<String> listedNames() throws IOException {
    return Files.readAllLines(Repository.file(Promises.DIRECTORY).resolve(LIST)).stream()
        .filter(line -> !line.startsWith("#"))
        .toList();
  }

  private static boolean isInternal(Class<?> type) {
    return type.isAnnotationPresent(InternalApi.class)
        || type.getPackage().isAnnotationPresent(InternalApi.class);
  }

  private static Optional<Class<?>> findPublic(String name) {
    return find(name).filter(type -> Modifier.isPublic(type.getModifiers()));
  }

  private static Optional<Class<?>> find(String name) {
    try {
      return Optional.of(Class.forName(name, false, PublicTypesTest.class.getClassLoader()));
    } catch (ClassNotFoundException absent) {
      return Optional.empty();
    }
  }
}
