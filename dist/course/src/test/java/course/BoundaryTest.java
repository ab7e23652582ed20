// SPDX-License-Identifier: Apache-2.0
package course;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/** Checks exercise 8, part 3. ArchUnit reads the dependencies from the bytecode. */
class BoundaryTest {

  @Test
  void adapterNeedsOnlyTheDomainAndTheJdk() {
    JavaClasses adapter = new ClassFileImporter().importClasses(FileLedger.class.getNestMembers());

    classes()
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage("dev.hearsay.domain..", "java..")
                .or(belongToAnyOf(FileLedger.class)))
        .as("the adapter depends only on the domain and the JDK")
        .because("it must work with any wiring")
        .check(adapter);
  }
}
