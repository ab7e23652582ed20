// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.google.inject.Injector;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.hearsay.platform.DurableFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The architecture, as rules. {@code docs/architecture.md} explains it, and {@link
 * RulesCanFailTest} shows that each rule can fail.
 *
 * <pre>
 *   driving adapters         the hexagon          driven adapters
 *                       +-------------------+
 *   cli  ----+          | application, peer |          +---- grpc, crypto, pkcs11, wire
 *            +--------> |   +-----------+   | <--------+---- ledger, mvstore
 *   http ----+          |   |  domain   |   |          +---- metrics, socket, websocket
 *                       +---+-----------+---+
 *   testkit uses all of the above. bootstrap wires all of it with Guice.
 * </pre>
 */
@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
final class HexagonTest {
  private static final String DOMAIN = "*.hearsay.domain..";
  private static final String PLATFORM = "*.hearsay.platform..";
  private static final String TEST_KIT = "*.hearsay.testkit..";
  private static final String BOOTSTRAP = "*.hearsay.bootstrap..";

  /** The use cases of the gossip service and of the peer. */
  private static final DescribedPredicate<JavaClass> APPLICATION = in("application..", "peer..");

  /** Every other top-level package is an adapter, so a new adapter needs no new rule. */
  private static final DescribedPredicate<JavaClass> ADAPTERS =
      in("*..")
          .and(resideOutsideOfPackages(DOMAIN, PLATFORM, TEST_KIT, BOOTSTRAP))
          .and(not(APPLICATION))
          .as("adapters");

  private static final DescribedPredicate<JavaClass> DRIVING = in("cli..", "http..", "recording..");

  /** The code that adapters share: the wire format, certificates and networking. */
  private static final DescribedPredicate<JavaClass> LIBRARIES = in("wire..", "pki..", "net..");

  /** The peer's types that users import, and that therefore keep their packages. */
  private static final DescribedPredicate<JavaClass> DOCUMENTED_PEER_TYPES =
      named("application.commit.(LedgerStore|JoinBlock)")
          .or(
              named(
                  "application.privatedata.(PrivateData(Handler|Format)|InMemoryTransientStore|WaitingBlocks)"))
          .or(named("domain.election.ElectionSettings"))
          .or(named("domain.port.(BackfillableLedger|Ledger|Orderer(Client|Listener))"))
          .or(named("domain.(port.TransientStore|provider.TransientStoreProvider)"));

  /** A node that keeps ledgers: its use cases, and its rules, which are pure. */
  private static final DescribedPredicate<JavaClass> PEER =
      in("peer..", "domain.peer..").or(DOCUMENTED_PEER_TYPES);

  /** Hearsay's additions to Fabric's block gossip. */
  private static final DescribedPredicate<JavaClass> BLOCK_EXTENSIONS =
      in("domain.(compression|extension|lazypush|parts)..");

  /** The beginnings of the full names of the methods that bypass a class's interface. */
  private static final Pattern DEEP_REFLECTION =
      Pattern.compile(
          String.join(
              "|",
              "java\\.lang\\.reflect\\.\\w+\\.(setAccessible|trySetAccessible)\\(",
              "java\\.lang\\.reflect\\.Field\\.",
              "java\\.lang\\.Class\\.getDeclared(Field|Method|Constructor)",
              "java\\.lang\\.invoke\\.MethodHandles\\.privateLookupIn\\("));

  private HexagonTest() {}

  // ---- from the outside in

  @ArchTest
  static final ArchRule DEPENDENCIES_POINT_INWARD =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("bootstrap")
          .definedBy(BOOTSTRAP)
          .layer("test kit")
          .definedBy(TEST_KIT)
          .layer("adapters")
          .definedBy(ADAPTERS)
          .layer("application")
          .definedBy(APPLICATION)
          .layer("platform")
          .definedBy(PLATFORM)
          .layer("domain")
          .definedBy(DOMAIN)
          .whereLayer("bootstrap")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("test kit")
          .mayOnlyBeAccessedByLayers("bootstrap")
          .whereLayer("adapters")
          .mayOnlyBeAccessedByLayers("test kit", "bootstrap")
          .whereLayer("application")
          .mayOnlyBeAccessedByLayers("adapters", "test kit", "bootstrap")
          .whereLayer("platform")
          .mayOnlyBeAccessedByLayers("application", "adapters", "test kit", "bootstrap")
          // Exception: container tests embed a node, as any application does. The package is in
          // adapter-embed, and keeps its name because it is public API.
          .ignoreDependency(in("testkit.containers.."), in("bootstrap.embed.."));

  @ArchTest
  static final ArchRule ONLY_BOOTSTRAP_USES_GUICE =
      noClasses()
          .that(not(resideInAPackage(BOOTSTRAP)).or(in("bootstrap.embed..")))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("com.google.inject..", "jakarta.inject..", "javax.inject..")
          .because("an application that embeds a node chooses its own dependency injection");

  @ArchTest
  static final ArchRule BOOTSTRAP_DOES_NOT_REACH_INTO_CHANNELS =
      noClasses()
          .that(resideInAPackage(BOOTSTRAP).and(not(in("bootstrap.embed.."))))
          .should()
          .dependOnClassesThat(named("peer.(commit.Committer|channel.ChannelLifecycle)"))
          .because("bootstrap only wires, and leaves decisions to the peer's use cases");

  @ArchTest
  static final ArchRule BOOTSTRAP_IMPLEMENTS_NO_DRIVING_PORT =
      noClasses()
          .that()
          .resideInAPackage(BOOTSTRAP)
          .should()
          // Exceptions: bootstrap implements the CLI's node factories (ADR 56) and LogLevels.
          .implement(DRIVING.and(not(in("cli.."))).and(not(named("http.*[.]LogLevels"))))
          .because("the hexagon declares and implements its driving ports");

  @ArchTest
  static final ArchRule MODULES_LOOK_NOTHING_UP =
      noClasses()
          .that(in("bootstrap.gossip.."))
          // Exception: two checks read the bindings, but take no instance from them.
          .and(not(named("bootstrap.gossip.(WiringCheck|ReplacedAdapters)")))
          // Exception: this class creates the injector for an application that has none.
          .and(not(named("bootstrap.gossip.Injectors")))
          .should()
          .dependOnClassesThat(belongToAnyOf(Injector.class))
          .because("a class should state its dependencies, so that Guice can check them");

  @ArchTest
  static final ArchRule ONLY_THE_WIRING_SEES_ALL_COMPONENTS =
      noClasses()
          .that()
          .haveNameNotMatching(".*[.]node[.](NodeComponents|GossipNode|NodeEvents|MessageRouter)")
          .should()
          .dependOnClassesThat(named("application.node.NodeComponents"))
          .because("a use case should list what it needs in its constructor");

  @ArchTest
  static final ArchRule ADAPTERS_DO_NOT_KNOW_EACH_OTHER =
      slices()
          .matching("*.hearsay.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(not(ADAPTERS), alwaysTrue())
          .ignoreDependency(alwaysTrue(), not(ADAPTERS))
          // Adapters build on the libraries, and net builds on the other two.
          .ignoreDependency(not(LIBRARIES), LIBRARIES)
          .ignoreDependency(in("net.."), LIBRARIES)
          // Exception: wire.der is part of pki. It keeps its name, because the example crypto
          // adapter imports it, and users have copied that adapter.
          .ignoreDependency(in("pki.."), in("wire.der.."))
          // Exception: the WebSocket transport only carries the socket adapter's byte streams.
          .ignoreDependency(in("websocket.."), in("socket.."))
          .because("each adapter can be replaced without changing another one");

  @ArchTest
  static final ArchRule DRIVEN_ADAPTERS_NEED_ONLY_THE_DOMAIN =
      noClasses()
          .that(ADAPTERS.and(not(DRIVING)))
          // Exception: the ledger adapter implements ports that the peer's use cases declare.
          .and(not(in("ledger..")))
          .should()
          .dependOnClassesThat(APPLICATION)
          .because("their ports are in the domain");

  @ArchTest
  static final ArchRule APPLICATION_USES_NO_LIBRARY_BUT_SLF4J =
      classes()
          .that(APPLICATION.or(resideInAPackage(PLATFORM)))
          .should()
          .onlyDependOnClassesThat(
              APPLICATION.or(
                  resideInAnyPackage(PLATFORM, DOMAIN, "java..", "org.jspecify..", "org.slf4j..")))
          .because("every technology stays behind a port");

  @ArchTest
  static final ArchRule APPLICATION_DOES_NO_IO =
      noClasses()
          .that(APPLICATION)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("java.net..", "java.nio.channels..")
                  .or(belongToAnyOf(Files.class, DurableFiles.class))
                  .or(
                      describe(
                          "open files",
                          type ->
                              type.getName()
                                  .matches("java\\.io\\.(RandomAccess)?File(?!NotFound).*"))))
          .because("files and sockets belong to adapters");

  /**
   * Calling a public method by reflection is allowed, as {@code Arguments} does for records. {@link
   * #APPLICATION_USES_NO_LIBRARY_BUT_SLF4J} and {@link #DOMAIN_IS_PURE} ban {@code
   * sun.misc.Unsafe}.
   */
  @ArchTest
  static final ArchRule CORE_DOES_NOT_BREAK_ENCAPSULATION =
      noClasses()
          .that(APPLICATION.or(resideInAnyPackage(DOMAIN, PLATFORM)))
          .should()
          .accessTargetWhere(
              describe(
                  "the target gives access to fields or private members",
                  access -> DEEP_REFLECTION.matcher(access.getTarget().getFullName()).lookingAt()))
          .because("the hexagon knows its adapters only through their ports");

  @ArchTest
  static final ArchRule GOSSIP_DOES_NOT_KNOW_THE_PEER_FEATURES =
      noClasses()
          .that(in("domain..", "application..").and(not(PEER)))
          .should()
          .dependOnClassesThat(PEER)
          .because("gossip can be read and used without ledgers, orderers or private data");

  @ArchTest
  static final ArchRule PROTOCOL_DOES_NOT_KNOW_THE_BLOCK_EXTENSIONS =
      noClasses()
          .that(in("domain..").and(not(BLOCK_EXTENSIONS)))
          .should()
          .dependOnClassesThat(BLOCK_EXTENSIONS)
          .because("channel state and block gossip can be read and run without them");

  @ArchTest
  static final ArchRule DOMAIN_IS_PURE =
      classes()
          .that()
          .resideInAPackage(DOMAIN)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      DOMAIN,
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
                      "org.jspecify.annotations")
                  // Exception: a hash is a pure function, although the JDK looks up its provider.
                  .or(belongToAnyOf(MessageDigest.class, NoSuchAlgorithmException.class))
                  // Exception: a path is a value, which names a file without reading it.
                  .or(belongToAnyOf(Path.class)))
          .because("protocol decisions need no library, no I/O and no threads");

  @ArchTest
  static final ArchRule DOMAIN_KNOWS_NO_STORAGE_LAYOUT =
      noClasses()
          .that()
          .resideInAPackage(DOMAIN)
          // Exception: both transient stores share this layout, and the domain is the only module
          // that both may depend on.
          .and(not(named("domain.peer.privatedata.(Table|TransientTables|TransientData)")))
          .should()
          .dependOnClassesThat(named("domain.peer.privatedata.Table"));

  @ArchTest
  static final ArchRule NODE_LOOP_IS_DETERMINISTIC =
      noClasses()
          .that(in("domain..", "application.node.."))
          .should()
          .accessTargetWhere(NondeterministicCalls.all())
          .because("the simulator and replay need the same result for the same inputs");

  @ArchTest
  static final ArchRule APPLICATION_READS_NO_CLOCK =
      noClasses()
          .that(APPLICATION)
          // Exception: SystemTime supplies the current time to a running node.
          .and(not(named("application.loop.SystemTime")))
          .should()
          .accessTargetWhere(NondeterministicCalls.clocks())
          .because("time is passed in, so tests and the simulator can supply it");

  // ---- everywhere

  @ArchTest
  static final ArchRule PACKAGES_HAVE_NO_CYCLES =
      slices()
          .matching("*.hearsay.(**)")
          .should()
          .beFreeOfCycles()
          .because("the packages in a cycle can only be understood together");

  // ---- the test kit

  @ArchTest
  static final ArchRule PRODUCTION_NODES_NEED_NO_TEST_KIT =
      noClasses()
          .that()
          .resideInAPackage(BOOTSTRAP)
          // Exception: Main lists the lab's commands, and bootstrap.lab wires their nodes.
          .and(not(named("bootstrap.Main")).and(not(in("bootstrap.lab.."))))
          .should()
          .dependOnClassesThat(
              // Exception: the in-memory and example adapters have Guice modules, like all
              // adapters.
              resideInAPackage(TEST_KIT).and(not(in("testkit.memory..", "testkit.examples.."))));

  @ArchTest
  static final ArchRule SOCKET_AND_EXAMPLE_ADAPTERS_NEED_ONLY_THE_DOMAIN_AND_BASIC_LIBRARIES =
      classes()
          .that(in("wire.der..", "pki..", "net", "socket..", "testkit.examples.."))
          .should()
          .onlyDependOnClassesThat(
              in("domain..", "wire.der..", "pki..", "net", "socket..", "testkit.examples..")
                  .or(
                      resideInAnyPackage(
                          "java..", "javax.net.ssl..", "javax.security..", "org.jspecify.."))
                  // Exception: libraries that read text files.
                  .or(resideInAnyPackage("org.apache.commons.io..", "org.snakeyaml..")))
          .because("they show that an adapter needs only its port and a technology");

  /** The classes in these packages, which are relative to the root package. */
  static DescribedPredicate<JavaClass> in(String... packages) {
    return resideInAnyPackage(
        Stream.of(packages).map(name -> "*.hearsay." + name).toArray(String[]::new));
  }

  /** The classes whose relative name matches a regular expression, with their nested classes. */
  private static DescribedPredicate<JavaClass> named(String name) {
    Pattern pattern = Pattern.compile("\\w+\\.hearsay\\." + name + "(\\$.*)?");
    return describe(name, type -> pattern.matcher(type.getName()).matches());
  }
}
