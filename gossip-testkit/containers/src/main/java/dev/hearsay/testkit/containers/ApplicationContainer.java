// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.testcontainers.utility.DockerImageName;

/**
 * Your own Java application as a member of a {@link HearsayNetwork}. Pass the container to {@link
 * HearsayNetwork#withPeer}, or to the {@code newMember} method that takes a container. The
 * application runs with the test's class path, on the Java runtime of the network's image. Pass
 * arguments with {@code withCommand}, and JVM options in the environment variable {@code
 * JAVA_TOOL_OPTIONS}.
 *
 * <p>The application gets the files and environment variables of any {@linkplain
 * HearsayNetwork#withPeer member container}. The directory to pass to {@code GossipModule} or
 * {@code EmbeddedNode.member} is {@code /etc/hyperledger/fabric}, and the node must listen on port
 * 7051. The working directory is writable, and keeps its files when the application restarts.
 *
 * <p>The network does not query the application, so its {@code await} methods ignore it.
 */
public final class ApplicationContainer extends NodeContainer<ApplicationContainer> {
  private static final Pattern MISSING_CLASS =
      Pattern.compile(
          "(?:NoClassDefFoundError|ClassNotFoundException): ([\\w./]{1,200})[./][\\w$]");
  private static final String ADVICE =
      "%n%nthe image lacks the JDK module %1$s: use new"
          + " HearsayNetwork(HearsayImage.withModules(\"%1$s\"))";

  /** The gossip port, and the application's own ports. */
  final List<Integer> ports;

  boolean isWriter;

  private final Class<?> main;
  private final Map<Integer, String> addresses = new HashMap<>();
  private final List<String> classPath = new ArrayList<>();
  private IntPredicate isListening = _ -> false;

  /**
   * Creates the container without starting it. The application has started once it listens on port
   * 7051 and on all of the given ports.
   *
   * @param main the class with the {@code main} method
   * @param ports the application's own ports, on which it must listen on all interfaces
   */
  public ApplicationContainer(Class<?> main, Integer... ports) {
    super(DockerImageName.parse(HearsayImage.REPOSITORY), /* serving= */ "");
    this.main = main;
    this.ports = Stream.concat(Stream.of(HearsayContainer.PEER_PORT), Stream.of(ports)).toList();
    withEnv("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
    withCreateContainerCmdModifier(create ->
        create.withEntrypoint(
            "/opt/hearsay/runtime/bin/java",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "--class-path=" + String.join(":", classPath),
            main.getName()));
  }

  /**
   * Makes the application the channel's writer. Call this method before you pass the container to
   * the network, which must have no Fabric orderer. The application gets the orderer's key, for
   * {@code BlockMaker.open("OrdererMSP", Path.of("/etc/hyperledger/fabric/orderer"), lastBlock)}.
   *
   * <p>The network then creates no blocks. Its {@code publish} methods throw an {@link
   * IllegalStateException}, and the test hands each {@linkplain HearsayNetwork#revoke configuration
   * update} to the application.
   */
  public ApplicationContainer asWriter() {
    isWriter = true;
    return this;
  }

  @Override
  void join(NodeSetup setup, Enrollment enrollment) {
    setup.setVariables(enrollment);
    setup.copyFiles(enrollment);
    if (isWriter) {
      enrollment.copy(setup.channel().ordererMsp(), NodeSetup.FOLDER + "orderer/msp");
    }
    classPath.clear();
    for (Path location : PluginJars.classPathOf(main)) {
      classPath.add("/opt/application/%s-%s".formatted(classPath.size(), location.getFileName()));
      enrollment.copy(location, classPath.getLast());
    }
  }

  /**
   * Connects the application's ports to the test.
   *
   * @param tunnel returns a local address that leads to a port
   * @param probe asks the relay, because a port that Docker maps accepts connections too early
   */
  void connect(IntFunction<String> tunnel, IntPredicate probe) {
    ports.forEach(port -> addresses.put(port, tunnel.apply(port)));
    isListening = probe;
  }

  /**
   * Returns the {@code host:port} address at which the test reaches one of the application's ports.
   * The address stays the same when the application restarts, and no partition or delay affects it.
   *
   * @throws IllegalArgumentException if the port was not passed to the constructor
   * @throws IllegalStateException if the container is not part of a started network
   */
  public String getAddress(int port) {
    requireNetwork("withPeer");
    if (!addresses.containsKey(port)) {
      throw new IllegalArgumentException("pass port " + port + " to the container's constructor");
    }
    return addresses.get(port);
  }

  @Override
  public void start() {
    requireNetwork("withPeer");
    super.start();
  }

  @Override
  Optional<String> closedPort() {
    return ports.stream()
        .filter(port -> !isListening.test(port))
        .findFirst()
        .map("nothing listens on port %s on all interfaces"::formatted);
  }

  /** Adds advice if the application has missed a class of the test's JDK. */
  @Override
  String lastLines() {
    var packages = MISSING_CLASS.matcher(getLogs()).results().map(missing -> missing.group(1));
    var module = packages.flatMap(name -> modulesWith(name.replace('/', '.'))).findFirst();
    return super.lastLines() + module.map(ADVICE::formatted).orElse("");
  }

  private static Stream<String> modulesWith(String packageName) {
    return ModuleFinder.ofSystem().findAll().stream()
        .map(ModuleReference::descriptor)
        .filter(module -> module.packages().contains(packageName))
        .map(ModuleDescriptor::name);
  }

  /** Throws an {@link UnsupportedOperationException}, because only the application knows. */
  @Override
  public long height(String channel) {
    throw new UnsupportedOperationException("ask the application at getAddress(port) instead");
  }
}
