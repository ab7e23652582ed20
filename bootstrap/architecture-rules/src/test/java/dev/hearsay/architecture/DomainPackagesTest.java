// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which package of the domain may depend on which other ones. A new package must be entered here
 * first.
 */
@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
final class DomainPackagesTest {
  /** The package on which all others may depend. */
  private static final String FOR_ALL = "limit";

  private final Map<String, List<String>> allowed = new LinkedHashMap<>();

  DomainPackagesTest() {
    allow(FOR_ALL);
    // values and ports
    allow("id");
    allow("time");
    allow("message", "id");
    allow("event", "id", "message");
    allow("policy", "id");
    allow("config", "id", "policy");
    allow("port", "config", "event", "id", "message", "policy");
    allow("provider", "id", "port");
    // what several parts of the protocol use
    allow("msgstore", "id", "message", "time");
    allow("emitter", "id", "message", "port", "time");
    allow("compression", "id", "message", "port", "time");
    allow("trust", "event", "id", "message", "msgstore", "port", "time");
    // the protocol
    allow("handshake", "id", "message", "port", "trust", "time");
    allow("connection", "event", "handshake", "id", "message", "port", "time", "trust");
    allow("discovery", "connection", "event", "id", "message", "msgstore", "port", "time", "trust");
    allow("pull", "connection", "event", "id", "message", "port", "time");
    allow(
        "routing",
        "connection",
        "discovery",
        "emitter",
        "event",
        "id",
        "message",
        "port",
        "provider",
        "time",
        "trust");
    allow(
        "identity",
        "connection",
        "discovery",
        "event",
        "id",
        "message",
        "msgstore",
        "port",
        "pull",
        "time",
        "trust");
    allow(
        "parts",
        "block",
        "compression",
        "connection",
        "event",
        "id",
        "message",
        "msgstore",
        "port",
        "time",
        "trust");
    allow(
        "block",
        "connection",
        "event",
        "id",
        "message",
        "msgstore",
        "port",
        "pull",
        "time",
        "trust");
    allow(
        "channel",
        "block",
        "config",
        "connection",
        "discovery",
        "event",
        "id",
        "message",
        "msgstore",
        "port",
        "pull",
        "routing",
        "time",
        "trust");
    // what attaches to the protocol
    allow("lazypush", "block", "connection", "event", "id", "message", "port", "pull", "time");
    allow(
        "extension",
        "block",
        "channel",
        "compression",
        "connection",
        "discovery",
        "event",
        "id",
        "lazypush",
        "message",
        "parts",
        "port",
        "time",
        "trust");
    allow("configupdate", "config", "id", "policy", "port");
    // the peer's rules
    allow("election");
    allow("peer.privatedata", "id", "message", "port");
    allow("peer.delivery", "config", "event", "id", "port", "time");
    allow("peer.election", "election", "peer.delivery", "id", "message", "port", "time");
  }

  private void allow(String name, String... dependencies) {
    allowed.put(name, List.of(dependencies));
  }

  @ArchTest
  void packagesDependOnlyOnAllowedOnes(JavaClasses classes) {
    CompositeArchRule.of(
            allowed.entrySet().stream().map(each -> rule(each.getKey(), each.getValue())).toList())
        .check(classes);
  }

  private ArchRule rule(String name, List<String> dependencies) {
    List<String> packages =
        new ArrayList<>(List.of(packageOf(name), packageOf(FOR_ALL), "*.hearsay.domain"));
    dependencies.forEach(dependency -> packages.add(packageOf(dependency)));
    DescribedPredicate<JavaClass> outsideDomain =
        JavaClass.Predicates.resideOutsideOfPackage("*.hearsay.domain..");
    DescribedPredicate<JavaClass> listed =
        JavaClass.Predicates.resideInAnyPackage(packages.toArray(String[]::new));
    return classes()
        .that()
        .resideInAPackage(packageOf(name))
        .should()
        .onlyDependOnClassesThat(listed.or(outsideDomain).as("in domain packages " + dependencies))
        .allowEmptyShould(true)
        .because("each package can be understood with those that it depends on");
  }

  private String packageOf(String name) {
    return "*.hearsay.domain." + name + "..";
  }

  @ArchTest
  void everyPackageIsListed(JavaClasses classes) {
    List<String> packages = new ArrayList<>(List.of("*.hearsay.domain", "*.hearsay.domain.peer"));
    allowed.keySet().forEach(name -> packages.add(packageOf(name)));
    classes()
        .that()
        .resideInAPackage("*.hearsay.domain..")
        .should()
        .resideInAnyPackage(packages.toArray(String[]::new))
        .because("the dependencies of a new package are decided before it is filled")
        .check(classes);
  }
}
