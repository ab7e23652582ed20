// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.hearsay.conventions.SourceTree;
import dev.hearsay.platform.Threads;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.ZeroCopy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Rules for code within the modules. {@link RulesCanFailTest} shows that each one can fail. */
@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
final class CodingRulesTest {
  private static final DescribedPredicate<JavaClass> GENERATED =
      HexagonTest.in("wire." + ImportedClasses.GENERATED_PACKAGES + "..");

  private CodingRulesTest() {}

  @ArchTest
  static final ArchRule ONLY_THE_BOUNDED_PARSER_PARSES_PROTOBUF =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName(BoundedParser.class.getName())
          .and()
          .doNotHaveFullyQualifiedName(ZeroCopy.class.getName())
          .should()
          .accessTargetWhere(
              describe(
                  "parses protobuf",
                  access ->
                      access.getName().matches("parser|parse\\w*From|mergeDelimitedFrom")
                          && GENERATED
                              .or(resideInAPackage("com.google.protobuf"))
                              .test(access.getTargetOwner())))
          .orShould()
          .accessTargetWhere(
              describe(
                  "is ZeroCopy.parse",
                  access ->
                      access.getName().equals("parse")
                          && access.getTargetOwner().isEquivalentTo(ZeroCopy.class)))
          .because("a generated parser allocates up to a hundred times the size of its input");

  @ArchTest
  static final ArchRule NODE_LOOP_HAS_NO_SYNCHRONIZED_METHOD =
      noMethods()
          .that()
          .areDeclaredInClassesThat(HexagonTest.in("domain..", "application.node.."))
          .should()
          .haveModifier(JavaModifier.SYNCHRONIZED)
          .because("only one thread calls it");

  @ArchTest
  static final ArchRule STATIC_FIELDS_ARE_FINAL =
      fields().that().areStatic().should().beFinal().because("many nodes run in one process");

  @ArchTest
  static final ArchRule NO_FIELD_IS_OPTIONAL =
      noFields()
          .should()
          .haveRawType(Optional.class)
          .because("an absent value is a type of its own or a nullable private field");

  @ArchTest
  static final ArchRule NOTHING_SLEEPS =
      noClasses()
          // Exception: the relay between containers delays bytes to imitate a slow link.
          .that()
          .doNotHaveFullyQualifiedName("dev.hearsay.testkit.containers.relay.Pipe")
          // Exception: commands poll nodes, retry requests, and publish at a fixed rate.
          .and(not(HexagonTest.in("cli..", "testkit.lab..")))
          // Exception: an event stream polls on the thread of its HTTP request.
          .and()
          .doNotHaveSimpleName("EventStream")
          .should()
          .accessTargetWhere(
              describe(
                  "sleeps",
                  access ->
                      access.getName().equals("sleep")
                          && belongToAnyOf(Thread.class, TimeUnit.class)
                              .test(access.getTargetOwner())))
          .because("code that waits must wait for a condition");

  @ArchTest
  static final ArchRule THREADS_ARE_CREATED_IN_ONE_PLACE =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Threads.class)
          // Exception: stream transports rely on the interruptible sockets of virtual threads.
          .and(not(HexagonTest.in("socket..", "websocket..")))
          // Exception: this code tests or measures nodes from the outside.
          .and(not(HexagonTest.in("testkit.(containers|contracts|lab.bench|lab.load)..")))
          .should()
          .accessTargetWhere(
              new ThreadCreation()
                  // Exception: Netty's event loops need Netty's own subclass of Thread.
                  .and(
                      describe(
                          "is not gRPC's event loop",
                          access ->
                              !(access.getOriginOwner().getSimpleName().equals("GrpcTransports")
                                  && access
                                      .getTargetOwner()
                                      .getName()
                                      .endsWith("EventLoopGroup")))))
          .because("a node must make progress whatever else runs in its JVM");

  @ArchTest
  static void nodeLoopHasNoSynchronizedBlock(JavaClasses classes) {
    SynchronizedBlocks domain = SynchronizedBlocks.in(classes, "dev.hearsay.domain");
    SynchronizedBlocks node = SynchronizedBlocks.in(classes, "dev.hearsay.application.node");

    assertThat(domain.findings()).isEmpty();
    assertThat(domain.scanned()).isGreaterThan(200);
    assertThat(node.findings()).isEmpty();
    assertThat(node.scanned()).isGreaterThan(15);
  }

  /** A class that is not on the class path, or is in a generated package, escapes all rules. */
  @ArchTest
  static void everyAdapterIsChecked(JavaClasses classes) {
    List<String> sources =
        SourceTree.ofTheRepository().production().stream()
            .map(SourceTree::unixPath)
            .filter(file -> file.matches("(adapter-|proto/|peer/|extensions/|libraries/).*"))
            .filter(file -> !file.endsWith("package-info.java"))
            .map(file ->
                file.substring(file.indexOf("dev/hearsay/"), file.lastIndexOf('.'))
                    .replace('/', '.'))
            .toList();

    assertThat(sources).hasSizeGreaterThan(200).allMatch(classes::contain);
  }
}
