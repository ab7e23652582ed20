// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.File;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;

/** The rules that Java enforces only when an application runs Hearsay on the module path. */
@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
class ModulePathTest {

  @ArchTest
  @ArchTag("slow")
  void noClassUsesAPackageThatItsModuleDoesNotExport(JavaClasses classes) {
    assertThat(usesOfConcealedPackages(classes)).isEmpty();
  }

  @Test
  void reportsTheUseOfAConcealedPackage() {
    record Offender(Parse parse) {}

    assertThat(usesOfConcealedPackages(new ClassFileImporter().importClasses(Offender.class)))
        .isNotEmpty()
        .allMatch(use -> use.contains(Parse.class.getName()));
  }

  @ArchTest
  void noPackageIsSplitBetweenJars(JavaClasses classes) {
    Map<String, Set<String>> locations =
        classes.stream()
            .collect(
                groupingBy(JavaClass::getPackageName, mapping(ModulePathTest::directory, toSet())));

    assertThat(locations).isNotEmpty().allSatisfy((_, found) -> assertThat(found).hasSize(1));
  }

  private static String directory(JavaClass type) {
    String file = type.getSource().orElseThrow().getUri().toString();
    return file.substring(0, file.lastIndexOf('/'));
  }

  private static List<String> usesOfConcealedPackages(JavaClasses classes) {
    Set<String> concealed =
        Stream.concat(ModuleFinder.ofSystem().findAll().stream(), libraries())
            .map(ModuleReference::descriptor)
            .filter(module -> !module.isAutomatic())
            .flatMap(module -> concealedPackages(module).stream())
            .collect(toSet());
    return classes.stream()
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(use -> concealed.contains(use.getTargetClass().getPackageName()))
        .map(Dependency::getDescription)
        .toList();
  }

  private static Set<String> concealedPackages(ModuleDescriptor module) {
    Set<String> packages = new HashSet<>(module.packages());
    module.exports().stream()
        .filter(export -> !export.isQualified())
        .forEach(export -> packages.remove(export.source()));
    return packages;
  }

  private static Stream<ModuleReference> libraries() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.endsWith(".jar"))
        .flatMap(jar -> {
          try {
            return ModuleFinder.of(Path.of(jar)).findAll().stream();
          } catch (FindException notAModule) {
            // Some test libraries are not valid modules. .ci/packaged resolves all runtime JARs.
            return Stream.empty();
          }
        });
  }
}
