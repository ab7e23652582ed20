// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.architecture;

import static dev.hearsay.bootstrap.architecture.Violations.violations;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The program follows all rules; {@link RulesCanFailTest} shows that each of them can fail. */
class ArchitectureTest {
  private static final JavaClasses CLASSES = ImportedClasses.PROGRAM;

  private final ModuleDependencyRules dependencies =
      new ModuleDependencyRules(ModulePackages.PROGRAM);
  private final PackageDependencyRules packages =
      new PackageDependencyRules(ModulePackages.PROGRAM);
  private final PurityRules purity = new PurityRules(ModulePackages.PROGRAM);

  @Test
  void everyModuleHasClassesToCheck() {
    Map<String, Integer> atLeast =
        Map.of(
            "domain", 200,
            "application", 20,
            "wire", 20,
            "grpc", 20,
            "crypto", 40,
            "metrics", 10,
            "mvstore", 5,
            "pkcs11", 5,
            "testkit", 20,
            "bootstrap", 30);

    atLeast.forEach((module, count) ->
        assertThat(CLASSES.stream().filter(type -> isIn(type.getPackageName(), module)))
            .as(module)
            .hasSizeGreaterThanOrEqualTo(count));
  }

  private static boolean isIn(String packageName, String module) {
    return (packageName + ".").startsWith("dev.hearsay." + module + ".");
  }

  @Test
  void domainDependsOnlyOnThePureJdk() {
    holds(dependencies.domainDependsOnlyOnThePureJdk());
  }

  @Test
  void applicationDependsOnlyOnDomainAndLogger() {
    holds(dependencies.applicationDependsOnlyOnDomainAndLogger());
  }

  @Test
  void wireDependsOnlyOnDomainAndItsLibraries() {
    holds(dependencies.wireDependsOnlyOnDomainAndItsLibraries());
  }

  @Test
  void adaptersDependOnlyOnDomainAndWire() {
    hold(dependencies.adaptersDependOnlyOnDomainAndWire());
  }

  @Test
  void onlyBootstrapDependsOnGuice() {
    holds(dependencies.onlyBootstrapDependsOnGuice());
  }

  @Test
  void onlyTheBoundedParserParsesProtobuf() {
    holds(dependencies.onlyTheBoundedParserParsesProtobuf());
  }

  @Test
  void nothingDependsOnBootstrap() {
    holds(dependencies.nothingDependsOnBootstrap());
  }

  @Test
  void containersUseBootstrapAsEmbeddersDo() {
    holds(dependencies.containersUseBootstrapAsEmbeddersDo());
  }

  @Test
  void examplesDependOnlyOnDomainAndJdk() {
    holds(dependencies.examplesDependOnlyOnDomainAndJdk());
  }

  @Test
  void programDoesNotDependOnTestTools() {
    holds(dependencies.programDoesNotDependOnTestTools());
  }

  @Test
  void onlySimulateDependsOnSimulations() {
    holds(dependencies.onlySimulateDependsOnSimulations());
  }

  @Test
  void domainPackagesDependOnlyOnAllowedOnes() {
    hold(packages.packagesDependOnlyOnAllowedOnes());
  }

  @Test
  void everyDomainPackageIsListed() {
    holds(packages.everyPackageIsListed());
  }

  @Test
  void domainPackagesHaveNoCycle() {
    holds(packages.packagesHaveNoCycle());
  }

  @Test
  void coreIsDeterministic() {
    holds(purity.coreIsDeterministic());
  }

  @Test
  void coreHasNoSynchronizedCode() {
    SynchronizedBlocks domain = SynchronizedBlocks.in(CLASSES, "dev.hearsay.domain");
    SynchronizedBlocks node = SynchronizedBlocks.in(CLASSES, "dev.hearsay.application.node");

    holds(purity.coreHasNoSynchronizedMethod());
    assertThat(domain.findings()).isEmpty();
    assertThat(domain.scanned()).isGreaterThan(200);
    assertThat(node.findings()).isEmpty();
    assertThat(node.scanned()).isGreaterThan(15);
  }

  @Test
  void staticFieldsAreFinal() {
    holds(purity.staticFieldsAreFinal());
  }

  @Test
  void noFieldIsOptional() {
    holds(purity.noFieldIsOptional());
  }

  @Test
  void nothingSleeps() {
    holds(purity.nothingSleeps());
  }

  private static void holds(ArchRule rule) {
    rule.check(CLASSES);
  }

  private static void hold(List<ArchRule> rules) {
    assertThat(rules).isNotEmpty();
    assertThat(violations(rules, CLASSES)).isEmpty();
  }
}
