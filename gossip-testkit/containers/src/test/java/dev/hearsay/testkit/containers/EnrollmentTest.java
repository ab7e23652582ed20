// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.MountableFile;

/** What a network does with the settings that a test has made on a container. */
final class EnrollmentTest {
  private static final NodeAddresses FIRST = new NodeAddresses("peer0.org1", "Org1MSP", 7051, 7051);
  private static final NodeAddresses LATER = new NodeAddresses("peer1.org1", "Org1MSP", 7052, 7051);
  private static final Duration TIMEOUT = Duration.ofSeconds(7);

  private final Network network = new NamedNetwork("gossip");
  private final GenericContainer<?> container = new GenericContainer<>("application:any");

  @Test
  void anotherDockerNetworkIsRefusedAndKept() {
    Network own = new NamedNetwork("backend");
    container.setNetwork(own);

    assertThatThrownBy(() -> Enrollment.of(container, FIRST, network))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("peer0.org1", "'backend'", "withNetwork");
    assertThat(container.getNetwork()).isSameAs(own);
  }

  @Test
  void networkModeIsRefused() {
    container.setNetworkMode("host");

    assertThatThrownBy(() -> Enrollment.of(container, FIRST, network))
        .hasMessageContaining("'host'");
  }

  @Test
  void variablesOfTheTestAreKept() {
    container.addEnv("CORE_PEER_GOSSIP_BOOTSTRAP", "");
    Enrollment enrollment = Enrollment.of(container, FIRST, network);

    enrollment.set("CORE_PEER_GOSSIP_BOOTSTRAP", "peer1.org1:7052");
    enrollment.set("CORE_PEER_ID", "peer0.org1");

    assertThat(container.getEnv())
        .containsExactlyInAnyOrder("CORE_PEER_GOSSIP_BOOTSTRAP=", "CORE_PEER_ID=peer0.org1");
  }

  @Test
  @SuppressWarnings("deprecation")
  void filesOfTheTestAreKeptAndCopiedLast(@TempDir Path folder) {
    MountableFile tls = MountableFile.forHostPath(folder);
    container.withCopyFileToContainer(tls, "/tls");
    container.withCopyFileToContainer(MountableFile.forHostPath(folder), "/msp/config.yaml");
    container.withFileSystemBind(folder.toString(), "/admin", BindMode.READ_ONLY);
    Enrollment enrollment = Enrollment.of(container, FIRST, network);

    List.of("/tls", "/msp", "/admin").forEach(target -> enrollment.copy(folder, target));

    assertThat(container.getCopyToFileContainerPathMap()).containsKey(tls);
    assertThat(container.getCopyToFileContainerPathMap().values())
        .containsExactly("/msp", "/tls", "/msp/config.yaml");
  }

  @Test
  void startupTimeoutOfTheTestIsKept() throws ReflectiveOperationException {
    container.waitingFor(Wait.forListeningPort().withStartupTimeout(Duration.ofMinutes(9)));

    Enrollment.of(container, FIRST, network).suggestStartupTimeout(TIMEOUT);

    assertThat(timeoutOf(container)).hasMinutes(9);
  }

  @Test
  void startupTimeoutDoesNotAffectOtherContainers() throws ReflectiveOperationException {
    Enrollment.of(container, FIRST, network).suggestStartupTimeout(TIMEOUT);

    assertThat(timeoutOf(container)).isEqualTo(TIMEOUT);
    assertThat(timeoutOf(new GenericContainer<>("database:any"))).hasMinutes(1);
  }

  @Test
  @SuppressWarnings("deprecation")
  void containerThatJoinsAgainKeepsNothingOfItsEarlierNetwork(@TempDir Path folder)
      throws ReflectiveOperationException {
    container.withEnv("OWN", "1").withNetworkAliases("application");
    Enrollment first = Enrollment.of(container, FIRST, network);
    first.set("CORE_PEER_ID", FIRST.name());
    first.copy(folder, "/msp");
    first.forwardLog(line -> {});
    first.suggestStartupTimeout(TIMEOUT);
    Network next = new NamedNetwork("next");

    assertThat(Enrollment.networkChosenFor(container)).isEmpty();
    Enrollment.of(container, LATER, next);

    assertThat(container.getNetwork()).isSameAs(next);
    assertThat(container.getEnv()).containsExactly("OWN=1");
    assertThat(container.getNetworkAliases())
        .contains("application", LATER.containerName())
        .doesNotContain(FIRST.containerName());
    assertThat(container.getCopyToFileContainerPathMap()).isEmpty();
    assertThat(container.getLogConsumers()).isEmpty();
    assertThat(timeoutOf(container)).hasMinutes(1);
  }

  private static Duration timeoutOf(GenericContainer<?> container)
      throws ReflectiveOperationException {
    return StartupTimeouts.timeoutOf(StartupTimeouts.strategyOf(container));
  }

  /** A Docker network that does not have to exist. */
  private record NamedNetwork(String id) implements Network {
    @Override
    public String getId() {
      return id;
    }

    @Override
    public void close() {}
  }
}
