// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.cli.node.NodeCommand;
import org.junit.jupiter.api.Test;

/**
 * Demos, benchmarks and simulations live in {@code bootstrap.lab}. Nothing that a node in
 * production runs depends on them; only {@link Main} does, which lists all commands.
 */
class LabDependencyTest {
  private static final String PROGRAM = "dev.hearsay.bootstrap";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(PROGRAM);

  /** Only {@code Main} and the package itself may depend on a package of the program. */
  private static ArchRule onlyMainDependsOn(String packageName) {
    String packages = PROGRAM + "." + packageName + "..";
    return noClasses()
        .that()
        .resideOutsideOfPackage(packages)
        .and()
        .doNotBelongToAnyOf(Main.class)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(packages);
  }

  @Test
  void onlyMainDependsOnTheLab() {
    onlyMainDependsOn("lab").check(CLASSES);
  }

  @Test
  void theRuleFindsOtherDependentsAndAcceptsMain() {
    assertThat(onlyMainDependsOn("cli").evaluate(CLASSES).getFailureReport().getDetails())
        .anyMatch(line -> line.contains(NodeCommand.class.getName()))
        .noneMatch(line -> line.contains("<" + Main.class.getName() + "."));
  }
}
