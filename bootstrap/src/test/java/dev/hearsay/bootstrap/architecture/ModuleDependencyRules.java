// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import dev.hearsay.wire.BoundedParser;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/** Which module may depend on which: the hexagon. */
final class ModuleDependencyRules {
  private static final String[] PURE_JDK = {
    "java.lang",
    "java.lang.annotation",
    "java.lang.invoke",
    "java.lang.runtime",
    "java.math",
    "java.nio",
    "java.nio.charset",
    "java.time",
    "java.util",
    "java.util.function",
    "java.util.stream",
    "org.jspecify.annotations"
  };

  /** The protobuf library and the classes that are generated for it. */
  private static final String PROTOBUF_PACKAGES =
      "com\\.google\\.protobuf|dev\\.hearsay\\.wire\\.(common|gossip|msp|orderer|peer).*";

  private final ModulePackages packages;

  ModuleDependencyRules(ModulePackages packages) {
    this.packages = packages;
  }

  /** Hashes are pure functions, though the JDK looks them up like other providers. */
  private static final DescribedPredicate<JavaClass> HASHES =
      JavaClass.Predicates.belongToAnyOf(MessageDigest.class, NoSuchAlgorithmException.class);

  /** A path is a value, and names a file without reading it. */
  private static final DescribedPredicate<JavaClass> PATHS =
      JavaClass.Predicates.belongToAnyOf(Path.class);

  ArchRule domainDependsOnlyOnThePureJdk() {
    return classes()
        .that()
        .resideInAPackage(packages.domain())
        .should()
        .onlyDependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(with(PURE_JDK, packages.domain()))
                .or(HASHES)
                .or(PATHS))
        .because("protocol decisions need no library, no I/O and no threads");
  }

  ArchRule applicationDependsOnlyOnDomainAndLogger() {
    return classes()
        .that()
        .resideInAPackage(packages.application())
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..", "org.jspecify..", "org.slf4j..", packages.domain(), packages.application())
        .because(
            "wire format, crypto and injection can be replaced without changing the application");
  }

  ArchRule wireDependsOnlyOnDomainAndItsLibraries() {
    return classes()
        .that()
        .resideInAPackage(packages.wire())
        .should()
        .onlyDependOnClassesThat(
            are("outside of Hearsay, in the domain or in the wire module", packages.wire()))
        .because("the codec works with any transport");
  }

  List<ArchRule> adaptersDependOnlyOnDomainAndWire() {
    List<ArchRule> rules = new ArrayList<>();
    for (String adapter : packages.adapters()) {
      rules.add(
          classes()
              .that()
              .resideInAPackage(adapter)
              .should()
              .onlyDependOnClassesThat(
                  are(
                      "outside of Hearsay, in the domain, the wire module or " + adapter,
                      packages.wire(),
                      adapter))
              .because("each adapter can be replaced without changing another one"));
    }
    return rules;
  }

  private DescribedPredicate<JavaClass> are(String description, String... more) {
    DescribedPredicate<JavaClass> own =
        JavaClass.Predicates.resideInAnyPackage(with(more, packages.domain()));
    DescribedPredicate<JavaClass> foreign =
        JavaClass.Predicates.resideOutsideOfPackage(packages.root() + "..");
    return own.or(foreign).as(description);
  }

  ArchRule onlyBootstrapDependsOnGuice() {
    return noClasses()
        .that()
        .resideOutsideOfPackage(packages.bootstrap())
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.google.inject..", "jakarta.inject..", "javax.inject..")
        .because("programs that embed a node need not use Guice");
  }

  ArchRule onlyTheBoundedParserParsesProtobuf() {
    return noClasses()
        .that(
            DescribedPredicate.describe(
                "are not generated", type -> !type.getPackageName().matches(PROTOBUF_PACKAGES)))
        .and()
        .doNotHaveFullyQualifiedName(BoundedParser.class.getName())
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "parses protobuf",
                access ->
                    access.getName().matches("parser|parse\\w*From|mergeDelimitedFrom")
                        && access.getTargetOwner().getPackageName().matches(PROTOBUF_PACKAGES)))
        .because("a generated parser allocates up to a hundred times the size of its input");
  }

  ArchRule nothingDependsOnBootstrap() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(packages.bootstrap(), packages.containers())
        .should()
        .dependOnClassesThat()
        .resideInAPackage(packages.bootstrap())
        .because("bootstrap creates and connects the other modules");
  }

  ArchRule containersUseBootstrapAsEmbeddersDo() {
    return noClasses()
        .that()
        .resideInAPackage(packages.containers())
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage(packages.bootstrap())
                .and(JavaClass.Predicates.resideOutsideOfPackages(packages.forEmbedders())))
        .because("the program runs in the containers, not in the process of a test");
  }

  ArchRule examplesDependOnlyOnDomainAndJdk() {
    return classes()
        .that()
        .resideInAPackage(packages.exampleAdapters())
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..",
            "javax.net.ssl..",
            "org.jspecify..",
            packages.domain(),
            packages.exampleAdapters())
        .because("the examples show that an adapter needs only its port and a technology");
  }

  ArchRule programDoesNotDependOnTestTools() {
    DescribedPredicate<JavaClass> testTools =
        JavaClass.Predicates.resideInAPackage(packages.testkit())
            .and(
                JavaClass.Predicates.resideOutsideOfPackages(
                    packages.memoryAdapters(), packages.exampleAdapters()))
            .and(JavaClass.Predicates.resideOutsideOfPackages(packages.simulations()))
            .as("test tools");
    return noClasses()
        .that()
        .resideOutsideOfPackage(packages.testkit())
        .should()
        .dependOnClassesThat(testTools)
        .because("only the adapters of the test kit may run in the program");
  }

  ArchRule onlySimulateDependsOnSimulations() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(
            packages.testkit(), packages.simulationsOnTheMap(), packages.simulateCommand())
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(packages.simulations())
        .because("production nodes need no simulation");
  }

  private static String[] with(String[] packages, String more) {
    List<String> all = new ArrayList<>(List.of(packages));
    all.add(more);
    return all.toArray(String[]::new);
  }
}
