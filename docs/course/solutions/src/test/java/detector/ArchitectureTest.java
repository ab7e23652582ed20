// SPDX-License-Identifier: Apache-2.0
package detector;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.lang.ArchRule;
import java.time.InstantSource;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Timer;
import java.util.concurrent.locks.LockSupport;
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
        .belongToAnyOf(
            System.class,
            Thread.class,
            java.time.Clock.class,
            InstantSource.class,
            Date.class,
            Calendar.class,
            GregorianCalendar.class,
            Timer.class,
            LockSupport.class)
        .orShould()
        .accessTargetWhere(
            target(nameMatching("now|sleep|wait")).and(targetOwner(resideInAPackage("java.."))))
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
