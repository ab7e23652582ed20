// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.architecture;

import static dev.hearsay.bootstrap.architecture.Violations.violations;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import dev.hearsay.fixture.domain.id.Nondeterministic;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each rule is broken by a class of the fixtures, and reports it. */
@Tag("slow")
class RulesCanFailTest {
  private static final JavaClasses CLASSES = ImportedClasses.FIXTURES;

  private final ModuleDependencyRules dependencies =
      new ModuleDependencyRules(ModulePackages.FIXTURES);
  private final PackageDependencyRules packages =
      new PackageDependencyRules(ModulePackages.FIXTURES);
  private final PurityRules purity = new PurityRules(ModulePackages.FIXTURES);

  @Test
  void reportsDomainThatDependsOnLibrary() {
    assertFound(
        dependencies.domainDependsOnlyOnThePureJdk(),
        "org.slf4j.Logger",
        "java.io.File",
        "fixture.bootstrap.Program",
        "java.util.concurrent.CompletableFuture");
  }

  @Test
  void reportsApplicationThatDependsOnWireOrAdapter() {
    assertFound(
        dependencies.applicationDependsOnlyOnDomainAndLogger(),
        "com.google.protobuf.ByteString",
        "fixture.grpc.GrpcAdapter");
  }

  @Test
  void reportsWireThatDependsOnTransport() {
    assertFound(dependencies.wireDependsOnlyOnDomainAndItsLibraries(), "fixture.grpc.GrpcAdapter");
  }

  @Test
  void reportsAdaptersThatDependOnEachOtherOrOnTheApplication() {
    assertThat(violations(dependencies.adaptersDependOnlyOnDomainAndWire(), CLASSES))
        .anyMatch(line -> line.contains("GrpcAdapter") && line.contains("CryptoAdapter"))
        .anyMatch(line -> line.contains("MvStoreAdapter") && line.contains("MetricsAdapter"))
        .anyMatch(line -> line.contains("Pkcs11Adapter") && line.contains("MetricsAdapter"))
        .anyMatch(
            line -> line.contains("MetricsAdapter") && line.contains("DependsOnWireAndAdapter"));
  }

  @Test
  void reportsGuiceOutsideBootstrap() {
    assertFound(dependencies.onlyBootstrapDependsOnGuice(), "com.google.inject.Guice");
  }

  @Test
  void reportsProtobufParsedWithoutABudget() {
    assertFound(
        dependencies.onlyTheBoundedParserParsesProtobuf(), "Block.parseFrom", "Block.parser");
  }

  @Test
  void reportsDependencyOnBootstrap() {
    assertFound(
        dependencies.nothingDependsOnBootstrap(), "fixture.domain.id.DependsOnLibraryAndFiles");
  }

  @Test
  void reportsContainersThatDependOnTheProgram() {
    assertFound(dependencies.containersUseBootstrapAsEmbeddersDo(), "DependsOnTheProgram");
  }

  @Test
  void reportsExampleThatDependsOnLibraryOrAdapter() {
    assertFound(
        dependencies.examplesDependOnlyOnDomainAndJdk(),
        "org.slf4j.Logger",
        "fixture.grpc.GrpcAdapter");
  }

  @Test
  void reportsTestToolInProgramButNeitherMemoryTransportNorExample() {
    List<String> found = violations(dependencies.programDoesNotDependOnTestTools(), CLASSES);

    assertThat(found).anyMatch(line -> line.contains("SomeContract"));
    assertThat(found).noneMatch(line -> line.contains("MemoryAdapter"));
    assertThat(found).noneMatch(line -> line.contains("ExampleAdapter"));
  }

  @Test
  void reportsSimulationOutsideTheSimulateCommand() {
    List<String> found = violations(dependencies.onlySimulateDependsOnSimulations(), CLASSES);

    assertThat(found).anyMatch(line -> line.contains("bootstrap.Program"));
    assertThat(found).noneMatch(line -> line.contains("SimulateCommand"));
  }

  @Test
  void reportsDependencyThatIsNotAllowedBetweenDomainPackages() {
    assertThat(violations(packages.packagesDependOnlyOnAllowedOnes(), CLASSES))
        .anyMatch(line ->
            line.contains("message.DependsOnLaterPackage")
                && line.contains("port.TypeOfLaterPackage"))
        .noneMatch(line -> line.startsWith("Class <dev.hearsay.fixture.domain.port"));
  }

  @Test
  void reportsDomainPackageThatIsNotListed() {
    assertFound(packages.everyPackageIsListed(), "domain.unplanned.TypeOfUnplannedPackage");
  }

  @Test
  void reportsCycleOfDomainPackages() {
    assertFound(packages.packagesHaveNoCycle(), "Slice message", "Slice port");
  }

  @Test
  void reportsEveryNondeterministicMethod() {
    List<String> found = violations(purity.coreIsDeterministic(), CLASSES);

    for (Method method : Nondeterministic.class.getDeclaredMethods()) {
      if (!method.isSynthetic()) {
        assertThat(found)
            .as(method.getName())
            .anyMatch(line -> line.contains("Nondeterministic." + method.getName() + "("));
      }
    }
    assertThat(
            Arrays.stream(Nondeterministic.class.getDeclaredMethods())
                .filter(m -> !m.isSynthetic()))
        .hasSizeGreaterThan(15);
  }

  @Test
  void reportsNodeThatReadsTheClock() {
    assertFound(purity.coreIsDeterministic(), "application.node.ReadsTheClock");
  }

  @Test
  void reportsSynchronizedMethodAndBlock() {
    assertFound(
        purity.coreHasNoSynchronizedMethod(),
        "UsesMonitors.byModifier",
        "ReadsTheClock.byModifier");
    assertThat(SynchronizedBlocks.in(CLASSES, "dev.hearsay.fixture.domain").findings())
        .containsExactly("dev.hearsay.fixture.domain.id.UsesMonitors.byBlock");
  }

  @Test
  void reportsStaticFieldThatIsNotFinal() {
    assertFound(purity.staticFieldsAreFinal(), "MetricsAdapter.nodes");
  }

  @Test
  void reportsOptionalField() {
    assertFound(purity.noFieldIsOptional(), "MetricsAdapter.leaky");
  }

  @Test
  void reportsSleeping() {
    assertFound(purity.nothingSleeps(), "MetricsAdapter.waitAWhile");
  }

  private static void assertFound(ArchRule rule, String... names) {
    List<String> found = violations(rule, CLASSES);
    for (String name : names) {
      assertThat(found).as(name).anyMatch(line -> line.contains(name));
    }
  }
}
