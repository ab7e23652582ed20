// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import fixture.hearsay.domain.id.Nondeterministic;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule is broken by a class of the fixtures, and reports it. */
@Tag("slow")
class RulesCanFailTest {
  private static final JavaClasses CLASSES = ImportedClasses.FIXTURES;

  /** A rule, and the names that it must report. */
  private static Arguments row(ArchRule rule, String... names) {
    return argumentSet(rule.getDescription(), rule, names);
  }

  static Stream<Arguments> brokenRules() {
    return Stream.of(
        row(
            HexagonTest.DOMAIN_IS_PURE,
            "org.slf4j.Logger",
            "java.io.File",
            "fixture.hearsay.bootstrap.Program",
            "java.util.concurrent.CompletableFuture",
            "io.grpc.Status"),
        row(
            HexagonTest.APPLICATION_USES_NO_LIBRARY_BUT_SLF4J,
            "com.google.protobuf.ByteString",
            "fixture.hearsay.grpc.GrpcAdapter"),
        row(HexagonTest.ADAPTERS_DO_NOT_KNOW_EACH_OTHER, "fixture.hearsay.grpc.GrpcAdapter"),
        row(
            HexagonTest.APPLICATION_DOES_NO_IO,
            "java.nio.file.Files",
            "DurableFiles",
            "java.io.FileInputStream",
            "java.net.Socket"),
        row(
            HexagonTest.CORE_DOES_NOT_BREAK_ENCAPSULATION,
            "Class.getDeclaredField(",
            "Class.getDeclaredFields(",
            "Class.getDeclaredMethods(",
            "Field.get(",
            "Method.setAccessible(",
            "AccessibleObject.trySetAccessible(",
            "MethodHandles.privateLookupIn("),
        row(HexagonTest.DOMAIN_KNOWS_NO_STORAGE_LAYOUT, "DependsOnTransportAndStorage"),
        row(HexagonTest.GOSSIP_DOES_NOT_KNOW_THE_PEER_FEATURES, "domain.peer.privatedata.Table"),
        row(HexagonTest.PROTOCOL_DOES_NOT_KNOW_THE_BLOCK_EXTENSIONS, "channel.KnowsParts"),
        row(HexagonTest.ONLY_BOOTSTRAP_USES_GUICE, "com.google.inject.Guice"),
        row(
            HexagonTest.BOOTSTRAP_DOES_NOT_REACH_INTO_CHANNELS,
            "commit.Committer",
            "channel.ChannelLifecycle"),
        row(HexagonTest.BOOTSTRAP_IMPLEMENTS_NO_DRIVING_PORT, "MakesDecisions"),
        row(HexagonTest.MODULES_LOOK_NOTHING_UP, "ServiceLocator"),
        row(HexagonTest.ONLY_THE_WIRING_SEES_ALL_COMPONENTS, "HoldsAllComponents"),
        row(
            HexagonTest.DEPENDENCIES_POINT_INWARD,
            "fixture.hearsay.domain.id.DependsOnLibraryAndFiles",
            "DependsOnTheProgram",
            "SomeContract"),
        row(
            HexagonTest.SOCKET_AND_EXAMPLE_ADAPTERS_NEED_ONLY_THE_DOMAIN_AND_BASIC_LIBRARIES,
            "org.slf4j.Logger",
            "fixture.hearsay.grpc.GrpcAdapter"),
        row(
            HexagonTest.PACKAGES_HAVE_NO_CYCLES,
            "Slice domain.message",
            "Slice domain.port",
            "Slice metrics",
            "Slice websocket"),
        row(HexagonTest.NODE_LOOP_IS_DETERMINISTIC, "application.node.ReadsTheClock"),
        row(HexagonTest.APPLICATION_READS_NO_CLOCK, "ReadsTheClock", "PassesTheClockOn"),
        row(
            CodingRulesTest.ONLY_THE_BOUNDED_PARSER_PARSES_PROTOBUF,
            "Block.parseFrom",
            "Block.parser",
            "ZeroCopy.parse"),
        row(
            CodingRulesTest.THREADS_ARE_CREATED_IN_ONE_PLACE,
            "Thread.<init>",
            "startVirtualThread",
            ".runAsync",
            "orTimeout",
            "newCachedThreadPool",
            "ScheduledThreadPoolExecutor.<init>",
            "parallelStream"),
        row(CodingRulesTest.STATIC_FIELDS_ARE_FINAL, "MetricsAdapter.nodes", "Handwritten.count"),
        row(CodingRulesTest.NO_FIELD_IS_OPTIONAL, "MetricsAdapter.leaky"),
        row(CodingRulesTest.NOTHING_SLEEPS, "MetricsAdapter.waitAWhile", "TimeUnit.sleep"));
  }

  @ParameterizedTest
  @MethodSource("brokenRules")
  void reportsTheFixturesThatBreakTheRule(ArchRule rule, String[] names) {
    assertFound(rule, names);
  }

  @Test
  void reportsAdaptersThatDependOnEachOtherOrOnTheApplication() {
    assertThat(violations(HexagonTest.ADAPTERS_DO_NOT_KNOW_EACH_OTHER))
        .anyMatch(line -> line.contains("GrpcAdapter") && line.contains("CryptoAdapter"))
        .anyMatch(line -> line.contains("MvStoreAdapter") && line.contains("MetricsAdapter"))
        .anyMatch(line -> line.contains("Pkcs11Adapter") && line.contains("MetricsAdapter"))
        .anyMatch(line -> line.contains("NewAdapter") && line.contains("MetricsAdapter"));
    assertFound(HexagonTest.DRIVEN_ADAPTERS_NEED_ONLY_THE_DOMAIN, "MetricsAdapter.leaky");
  }

  @Test
  void reportsSimulationInBootstrapButNeitherMemoryTransportNorExample() {
    assertThat(violations(HexagonTest.PRODUCTION_NODES_NEED_NO_TEST_KIT))
        .anyMatch(line -> line.contains("bootstrap.Program") && line.contains("SomeScenario"))
        .noneMatch(line -> line.matches(".*(SimulateCommand|MemoryAdapter|ExampleAdapter).*"));
  }

  @Test
  void reportsDependencyThatIsNotAllowedBetweenDomainPackages() {
    assertThatThrownBy(() -> new DomainPackagesTest().packagesDependOnlyOnAllowedOnes(CLASSES))
        .hasMessageContainingAll("message.DependsOnLaterPackage", "port.TypeOfLaterPackage")
        .hasMessageNotContaining("Class <fixture.hearsay.domain.port");
  }

  @Test
  void reportsDomainPackageThatIsNotListed() {
    assertThatThrownBy(() -> new DomainPackagesTest().everyPackageIsListed(CLASSES))
        .hasMessageContaining("domain.unplanned.TypeOfUnplannedPackage");
  }

  @Test
  void reportsEveryNondeterministicMethod() {
    List<String> found = violations(HexagonTest.NODE_LOOP_IS_DETERMINISTIC);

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
  void reportsSynchronizedMethodAndBlock() {
    assertFound(
        CodingRulesTest.NODE_LOOP_HAS_NO_SYNCHRONIZED_METHOD,
        "UsesMonitors.byModifier",
        "ReadsTheClock.byModifier");
    assertThat(SynchronizedBlocks.in(CLASSES, "fixture.hearsay.domain").findings())
        .containsExactly("fixture.hearsay.domain.id.UsesMonitors.byBlock");
  }

  private static List<String> violations(ArchRule rule) {
    return rule.evaluate(CLASSES).getFailureReport().getDetails();
  }

  private static void assertFound(ArchRule rule, String... names) {
    List<String> found = violations(rule);
    for (String name : names) {
      assertThat(found).as(name).anyMatch(line -> line.contains(name));
    }
  }
}
