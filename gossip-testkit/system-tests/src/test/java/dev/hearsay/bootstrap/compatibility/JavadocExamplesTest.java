// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.bootstrap.wiring.LedgerModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.conventions.SourceTree;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.DeliveryClientSettings.OrdererOverride;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.testkit.contracts.TestAlgorithm;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.memory.MemoryOrderers;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.FileSystemUtils;
import org.testcontainers.junit.jupiter.Container;

/**
 * Compiles and runs the examples in the Javadoc of the types in {@code public-types.txt}. Examples
 * that need Docker are only compiled. A new example fails this test until it has a {@link Fixture}.
 */
@Tag("slow")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JavadocExamplesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private static final Pattern PREFORMATTED = Pattern.compile("<pre>|\\{@snippet");
  private static final Pattern LOCAL_ADDRESS = Pattern.compile("localhost:\\d+");

  /** The types whose preformatted text is not Java. */
  private static final List<String> NOT_JAVA = List.of("BlockLog");

  /** The types that examples can use in addition to the promised ones. */
  private static final List<Class<?>> LIBRARY_TYPES =
      List.of(
          Container.class,
          Duration.class,
          Guice.class,
          Injector.class,
          KeyPairGenerator.class,
          List.class,
          Module.class,
          Modules.class,
          Path.class,
          Signature.class);

  /**
   * What an example leaves to its reader.
   *
   * @param members the members of a class, with {@code %s} in place of the example
   * @param check runs the compiled class, and checks the outcome
   */
  private record Fixture(String members, Check check) {}

  private interface Check {
    void run(Class<?> example) throws Exception;
  }

  private static final Check NEEDS_DOCKER = example -> {};

  /** The fixtures, named after the type and the example's position in its source file. */
  private final Map<String, Fixture> fixtures =
      Map.of(
          "EmbeddedNode1",
          new Fixture(
              "public static void main(String[] args) throws Exception { %s }",
              this::programKeepsPrintingBlocks),
          "ExampleChannel1",
          new Fixture(
              "public static void run(ChannelLog log, BlockMaker orderer, ExampleChannel channel) {"
                  + " %s }",
              this::updateTakesEffect),
          "GossipModule1",
          new Fixture(
              "public static void run(Path directory, ChannelConfig channel) throws Exception { %s"
                  + " }",
              this::nodeJoinsWithDefaultAdapters),
          "HearsayModule1",
          new Fixture(
              """
              public static FullNode run(NodePlan plan, StartupPlan startup, NodeRuntime runtime,
                  List<Module> adapters, OrdererClient myClient) { %s return running; }
              """,
              this::nodeFetchesFromTheGivenClient),
          "HearsayNetwork1",
          new Fixture("%s", NEEDS_DOCKER),
          "HearsayNetwork2",
          new Fixture(
              "EmbeddedNode run(HearsayNetwork network, List<LedgerBlock> blocks) { return %s; }",
              NEEDS_DOCKER),
          "ServiceModule1",
          new Fixture(
              """
              public static void run(TransportAdapter transport, CryptoAdapter crypto,
                  ChannelConfig channel) throws Exception { %s }
              """,
              this::nodeJoinsWithTheGivenAdapters),
          "SignatureAlgorithm1",
          new Fixture(
              "public static SignatureAlgorithm run() { return %s; }", this::algorithmSignsBlocks),
          "TestAlgorithm1",
          new Fixture(
              "public static TestAlgorithm run() { return %s; }", this::keysAndSignaturesMatch));

  /** The free addresses that replace the fixed ones in the examples. */
  private final Map<String, String> addresses = new HashMap<>();

  private Path directory;
  private Path jar;
  private SampleNetwork network;
  private ChannelFile genesis;
  @AutoClose private URLClassLoader examples;

  @BeforeAll
  void compileAllExamples(@TempDir Path temporary) throws IOException {
    directory = temporary;
    List<Class<?>> promised = PublicTypesTest.listedTypes();
    Map<String, String> found = examplesOf(promised);
    assertThat(found.keySet())
        .as("the examples, each of which needs a fixture")
        .containsExactlyInAnyOrderElementsOf(fixtures.keySet());

    String imports =
        Stream.concat(promised.stream(), LIBRARY_TYPES.stream())
            .map(type -> "import " + type.getName() + ";\n")
            .collect(Collectors.joining());
    PluginJar sources = new PluginJar(directory);
    found.forEach((name, code) -> {
      String members = fixture(name).members().replace("%s", withFreePorts(code));
      sources.with(name, "%spublic class %s { %s }".formatted(imports, name, members));
    });
    jar = sources.build(directory.resolve("examples.jar"));
    examples = new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader());

    network = new SampleNetwork(directory.resolve("network"));
    genesis = network.channels(CHANNEL.toString()).getFirst();
  }

  private static Map<String, String> examplesOf(List<Class<?>> types) {
    SourceTree sources = SourceTree.ofTheRepository();
    Map<String, Path> files = new HashMap<>();
    for (Path file : sources.production()) {
      String name = SourceTree.unixPath(file).replaceAll(".*src/main/java/|\\.java$", "");
      files.put(name.replace('/', '.'), file);
    }
    Map<String, String> found = new TreeMap<>();
    for (Class<?> type : types) {
      Path file = files.get(type.getName()); // Generated types have no source file.
      String source = file == null ? "" : sources.text(file);
      Matcher start = PREFORMATTED.matcher(source);
      for (int position = 1; start.find(); position++) {
        String name = type.getSimpleName() + position;
        if (source.startsWith("<pre>{@code", start.start())) {
          String code =
              source.substring(
                  start.end() + "{@code".length(), source.indexOf("}</pre>", start.end()));
          assertThat(found.put(name, code.replaceAll("\\n *\\*", "\n"))).as(name).isNull();
        } else {
          assertThat(type.getSimpleName()).as("write Java as <pre>{@code").isIn(NOT_JAVA);
        }
      }
    }
    return found;
  }

  private String withFreePorts(String code) {
    return LOCAL_ADDRESS.matcher(code).replaceAll(address -> replacementOf(address.group()));
  }

  /** Every example gets the same replacement, so no two examples may run at the same time. */
  private String replacementOf(String address) {
    return addresses.computeIfAbsent(address, fixed -> "localhost:" + TestPorts.next());
  }

  private Fixture fixture(String name) {
    return Objects.requireNonNull(fixtures.get(name));
  }

  Stream<String> names() {
    return fixtures.keySet().stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("names")
  void exampleWorks(String name) throws Exception {
    fixture(name).check().run(examples.loadClass(name));
  }

  private static Object call(Class<?> example, Object... arguments) throws Exception {
    return example.getDeclaredMethods()[0].invoke(null, arguments);
  }

  /** Only a process of its own shows whether the program exits, and has the example's paths. */
  private void programKeepsPrintingBlocks(Class<?> example) throws IOException {
    FileSystemUtils.copyRecursively(directory.resolve("network/crypto"), directory.resolve("keys"));
    Files.write(directory.resolve("mychannel.block"), genesis.block().toArray());
    String classPath = jar + File.pathSeparator + ChildProcess.CLASS_PATH;
    try (EmbeddedNode publisher =
            EmbeddedNode.member("Org1MSP", peerDirectory(1))
                .endpoint(replacementOf("localhost:7061"))
                .channel(genesis.file())
                .start();
        ChildProcess program =
            ChildProcess.jvm("-cp", classPath, example.getName())
                .directory(directory)
                .separateErrors()
                .start()) {
      await()
          .atMost(TIMEOUT)
          .until(
              () -> !program.isAlive() || !publisher.service().peersOfChannel(CHANNEL).isEmpty());
      publisher.publish(firstBlock());

      program.awaitOutput("1" + System.lineSeparator());
      assertThat(program.output().lines()).contains("1");
    }
  }

  private void updateTakesEffect(Class<?> example) throws Exception {
    var keys = new ExampleNetwork(directory.resolve("changing"), 2);
    var channel = keys.genesis(CHANNEL);
    try (var node = new GossipModule("Org1MSP", keys.peer("Org1MSP", 0), "localhost:0").start()) {
      var log = node.follow(channel.config(), new InMemoryChannelStore(), (_, _) -> {});

      call(example, log, channel.orderer(), channel);

      assertThat(node.view().channel(CHANNEL).orElseThrow().config().sequence()).isOne();
    }
  }

  private void nodeJoinsWithDefaultAdapters(Class<?> example) throws Exception {
    call(example, peerDirectory(0), genesis.config());
  }

  private void nodeJoinsWithTheGivenAdapters(Class<?> example) throws Exception {
    OrgId org = new OrgId("Org1MSP");
    KeylessAuthority authority = new KeylessAuthority("test");
    var comm = new MemoryNetwork(Delivery.immediate()).join("peer0", Endpoint.of("peer0", 7051));

    call(
        example,
        TransportAdapter.withoutTls(comm, () -> 7051),
        authority.newCrypto(org, "peer0"),
        authority.newChannel(CHANNEL, org));
  }

  private void nodeFetchesFromTheGivenClient(Class<?> example) throws Exception {
    MemoryOrderers orderers = new MemoryOrderers(Delivery.immediate());
    Endpoint orderer =
        orderers.configuration(orderers.add("orderer")).orderers().getFirst().endpoint();
    orderers.append(CHANNEL, genesis.block());
    orderers.append(CHANNEL, firstBlock());
    var delivery =
        new DeliveryClientSettings(
            Leadership.STATIC,
            ElectionSettings.defaults(),
            DeliverySettings.defaults(),
            List.of(new OrdererOverride(Endpoint.of("orderer0.orderer", 7050), orderer, List.of())),
            true);
    Endpoint endpoint = Endpoint.of("peer0", 7051);
    Comm comm = new MemoryNetwork(Delivery.immediate()).join("peer0", endpoint);
    List<Module> adapters =
        List.of(
            binder -> binder.bind(CryptoAdapter.class).toInstance(network.crypto()),
            binder ->
                binder
                    .bind(TransportAdapter.class)
                    .toInstance(TransportAdapter.withoutTls(comm, endpoint::port)),
            LedgerModule.none());
    var plan = new NodePlan(NodeSettings.defaults(), endpoint, Endpoint.NONE);

    try (NodeRuntime runtime = new NodeRuntime();
        ChannelManager channels = new ChannelManager(List.of(genesis))) {
      var startup = new StartupPlan(List.of(), channels, delivery);
      try (var node =
          (FullNode) call(example, plan, startup, runtime, adapters, orderers.newClient())) {
        await()
            .atMost(TIMEOUT)
            .until(() -> node.service().view().channel(CHANNEL).orElseThrow().ledgerHeight() == 2);
      }
    }
  }

  private void algorithmSignsBlocks(Class<?> example) throws Exception {
    var algorithm = (SignatureAlgorithm) call(example);
    SampleNetwork other = SampleNetwork.withOneOrganization(directory.resolve("other"), algorithm);

    assertThat(other.blockMaker(CHANNEL).next("signed").number()).isOne();
  }

  private void keysAndSignaturesMatch(Class<?> example) throws Exception {
    var algorithm = (TestAlgorithm) call(example);
    var keys = (KeyPair) callFactory(algorithm, "keys");
    var signature = (Signature) callFactory(algorithm, "signatures");

    signature.initSign(keys.getPrivate());
    assertThat(signature.sign()).isNotEmpty();
  }

  /** Only the contracts call these factories, so they have no public accessor. */
  private static Object callFactory(TestAlgorithm algorithm, String field) throws Exception {
    var factory = (Callable<?>) ReflectionTestUtils.getField(algorithm, field);
    return Objects.requireNonNull(factory).call();
  }

  private Path peerDirectory(int number) {
    return network.peer(number).mspFolder().resolveSibling("");
  }

  private Bytes firstBlock() {
    BlockMaker orderer = network.blockMaker(CHANNEL).after(genesis.block());
    return orderer.next("hello").serialized();
  }
}
