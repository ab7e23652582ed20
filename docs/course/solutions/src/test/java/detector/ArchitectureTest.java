// SPDX-License-Identifier: Apache-2.0
package detector;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

/** Keeps technology out of the domain. */
public class ArchitectureTest {

  /** Returns the rule for all production classes. The check also applies it to broken designs. */
  public static ArchRule rule() {
    return noClasses()
        .that()
        .resideInAPackage("detector.domain..")
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages(
            "detector.domain..", "java.lang", "java.util..", "java.time", "org.jspecify..")
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(System.class, Thread.class, java.time.Clock.class)
        .orShould()
        .accessTargetWhere(target(name("now")).and(targetOwner(resideInAPackage("java.time"))))
        .as("the domain reaches time and the network only through ports")
        .because("it must run in virtual time");
  }

  @Test
  void domainIsPure() {
    rule()
        .check(
            new ClassFileImporter()
                .withImportOption(new DoNotIncludeTests())
                .importPackages("detector"));
  }
}
