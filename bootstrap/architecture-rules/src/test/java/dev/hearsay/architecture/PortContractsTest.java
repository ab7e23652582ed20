// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.conventions.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
class PortContractsTest {
  /** The simulator takes its codec from the program. */
  private static final Set<String> WITH_ONE_ADAPTER = Set.of("MessageCodec");

  private static final SourceTree SOURCES = SourceTree.ofTheRepository();

  private static PortContracts program(JavaClasses classes) {
    return new PortContracts("dev.hearsay", classes, SOURCES);
  }

  @ArchTest
  void thereArePortsToCheck(JavaClasses classes) {
    assertThat(program(classes).ports()).hasSizeGreaterThan(8).contains("Comm", "GossipMetrics");
  }

  @ArchTest
  void anInterfaceThatAPortExtendsIsARoleUnlessItHasItsOwnContract(JavaClasses classes) {
    assertThat(program(classes).ports())
        .contains("MessageCryptoService", "Ledger", "BlockReader")
        .doesNotContain("SigningService", "BlockVerifier");
  }

  @ArchTest
  void referenceHasARowForEveryPort(JavaClasses classes) throws IOException {
    List<String> rows = Files.readAllLines(Repository.file("docs/reference/ports.md"));

    assertThat(program(classes).ports())
        .allSatisfy(port ->
            assertThat(rows)
                .anyMatch(row ->
                    row.startsWith("| `" + port + "` | Driven")
                        && row.contains(port + "Contract")));
  }

  @ArchTest
  void packageDescriptionLinksToEveryPort(JavaClasses classes) {
    assertThat(
            Repository.read(
                "gossip-domain/src/main/java/dev/hearsay/domain/port/package-info.java"))
        .contains(program(classes).ports().stream().map(port -> "port." + port + "}").toList());
  }

  @ArchTest
  void everyPortHasAContract(JavaClasses classes) {
    assertThat(program(classes).withoutContract()).isEmpty();
  }

  @ArchTest
  void everyContractAlsoRunsAgainstAGeneratedWrapper(JavaClasses classes) {
    String tests =
        SOURCES.files().stream()
            .filter(file -> file.getFileName().toString().matches("Wrapped\\w*AdaptersTest.java"))
            .map(SOURCES::text)
            .collect(Collectors.joining());

    assertThat(program(classes).ports())
        .filteredOn(port -> !tests.contains("AbstractOnly.wrap(" + port + ".class"))
        .isEmpty();
  }

  @ArchTest
  void everyContractIsExtendedInTwoModules(JavaClasses classes) {
    assertThat(program(classes).withFewerThanTwoAdapters())
        .containsExactlyInAnyOrderElementsOf(WITH_ONE_ADAPTER);
  }

  @Test
  void reportsPortWithoutContract(@TempDir Path root) throws IOException {
    assertThat(fixture(root).ports()).containsExactly("TestedPort", "UntestedPort");
    assertThat(fixture(root).withoutContract()).containsExactly("UntestedPort");
  }

  @Test
  void reportsPortWithOneAdapter(@TempDir Path root) throws IOException {
    adapter(root, "adapter-a");
    assertThat(fixture(root).withFewerThanTwoAdapters()).contains("TestedPort");

    adapter(root, "adapter-b");
    assertThat(fixture(root).withFewerThanTwoAdapters()).containsExactly("UntestedPort");
  }

  private static void adapter(Path root, String module) throws IOException {
    Path file = root.resolve(module).resolve("src/test/java/PassesTest.java");
    Files.createDirectories(file.getParent());
    Files.writeString(file, "class PassesTest extends TestedPortContract {}");
  }

  private static PortContracts fixture(Path root) {
    return new PortContracts("fixture.hearsay", ImportedClasses.FIXTURES, SourceTree.below(root));
  }
}
