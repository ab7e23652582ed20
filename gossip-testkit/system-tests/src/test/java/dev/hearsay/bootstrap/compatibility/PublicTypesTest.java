// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Replies;
import dev.hearsay.conventions.SourceTree;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.time.Now;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What programs of users were compiled against is still there. */
class PublicTypesTest {
  private static final String SOURCE_ROOT = "/src/main/java/dev/hearsay/";

  /** Programs import these packages as a whole, beside ours. */
  private static final List<String> IMPORTED_TOO =
      List.of("java.util", "java.util.concurrent", "java.time", "java.nio.file", "io.grpc");

  /** Programs get them from one method and give them to another one. */
  private static final Set<Class<?>> PASSED_ON =
      Set.of(
          Input.class,
          Replies.class,
          Now.class,
          CertificateAuthority.class,
          Msp.class,
          MspFolder.class);

  @Test
  void everyPromisedSignatureExists() throws IOException {
    Promises promises = Promises.in("signatures.txt");
    List<Class<?>> types = topLevelTypes(promises);

    assertThat(types).hasSizeGreaterThan(150);
    Map<String, String> signatures = Signatures.of(types, PASSED_ON);
    promises.assertKeptBy(
        signatures, new ForPrograms(promises.recorded(), GrowingEnums.inRepository()));
    promises.assertLists(signatures);
  }

  @Test
  void everyPublicTypeIsEitherPromisedOrInternal() throws IOException {
    List<Class<?>> promised = topLevelTypes(Promises.in("signatures.txt"));
    List<Class<?>> handwritten =
        SourceTree.ofTheRepository().production().stream()
            .map(SourceTree::unixPath)
            .filter(file -> file.contains(SOURCE_ROOT))
            .map(file -> file.substring(file.indexOf("dev/hearsay/"), file.lastIndexOf('.')))
            .<Class<?>>flatMap(name -> find(name.replace('/', '.')).stream())
            .filter(type -> Modifier.isPublic(type.getModifiers()))
            .toList();

    assertThat(handwritten).hasSizeGreaterThan(500);
    assertThat(handwritten.stream().filter(type -> promised.contains(type) == isInternal(type)))
        .as("types that need exactly one of a line in signatures.txt and @InternalApi")
        .isEmpty();
  }

  @Test
  void promisedInterfacesGainNoDefaultMethods() throws IOException {
    List<String> methods =
        topLevelTypes(Promises.in("signatures.txt")).stream()
            .flatMap(type -> Stream.of(type.getNestMembers()))
            .filter(type ->
                type.isInterface() && Modifier.isPublic(type.getModifiers()) && !type.isSealed())
            .flatMap(type -> Stream.of(type.getMethods()))
            .filter(method ->
                method.isDefault()
                    && method.getDeclaringClass().getName().startsWith("dev.hearsay."))
            .map(PublicTypesTest::describe)
            .distinct()
            .toList();

    assertThat(methods)
        .as("existing wrappers do not forward a new default method; add a small interface instead")
        .containsExactlyInAnyOrderElementsOf(
            Promises.in("default-methods.txt").recorded().keySet());
  }

  private static String describe(Method method) {
    return method.getDeclaringClass().getSimpleName()
        + "."
        + method.getName()
        + Stream.of(method.getParameterTypes())
            .map(Class::getSimpleName)
            .collect(Collectors.joining(", ", "(", ")"));
  }

  private static boolean isInternal(Class<?> type) {
    return type.isAnnotationPresent(InternalApi.class)
        || type.getPackage().isAnnotationPresent(InternalApi.class);
  }

  /** The types that the file names, and those that others of it are nested in. */
  static List<Class<?>> topLevelTypes(Promises promises) {
    return promises.recorded().keySet().stream()
        .filter(name -> name.matches("[a-z0-9.]+[A-Z]\\w*"))
        .<Class<?>>flatMap(name -> find("dev.hearsay." + name).stream())
        .toList();
  }

  private static Optional<Class<?>> find(String type) {
    try {
      return Optional.of(Class.forName(type, false, PublicTypesTest.class.getClassLoader()));
    } catch (ClassNotFoundException absent) {
      return Optional.empty();
    }
  }

  @Test
  void noTypeHidesOneThatProgramsImportToo() throws IOException {
    List<String> hidden =
        topLevelTypes(Promises.in("signatures.txt")).stream()
            .flatMap(type -> IMPORTED_TOO.stream().map(other -> other + "." + type.getSimpleName()))
            .filter(other -> find(other).isPresent())
            .toList();

    assertThat(hidden).isEmpty();
  }

  /**
   * Programs need not follow when a method is implemented that they implement themselves, or when a
   * type can be extended that could not; but each type of theirs lacks a new abstract method. Of a
   * type that only its name is given nothing is promised yet. A new enum constant breaks exhaustive
   * switches, so only the {@code growingEnums} may gain one.
   */
  record ForPrograms(Map<String, String> recorded, Set<String> growingEnums)
      implements Promises.Tolerance {
    @Override
    public boolean isAsGood(String promised, String now) {
      return promised.isEmpty()
          || now.equals(promised)
          || now.equals(promised.replaceFirst("^(abstract|final) ", ""));
    }

    @Override
    public boolean mayBeAdded(String name, String what) {
      String owner = name.replaceFirst("\\.\\w+$", "");
      if (what.isEmpty() && "enum".equals(recorded.get(owner))) {
        return growingEnums.contains(owner);
      }
      String type = name.replaceFirst("\\.\\w+\\(.*", "");
      return !what.startsWith(Signatures.ABSTRACT) || recorded.getOrDefault(type, "").isEmpty();
    }
  }
}
