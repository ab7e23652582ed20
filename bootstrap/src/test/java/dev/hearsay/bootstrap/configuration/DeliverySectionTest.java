// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliverySectionTest extends ConfigFixture {
  private static final Orderer ORDERER = orderer("orderer.example:7050", "configured");

  private static Orderer orderer(String address, String authority) {
    return new Orderer(new Endpoint(address), List.of(Bytes.utf8(authority)));
  }

  private static List<Orderer> overridden(DeliveryClientSettings delivery) {
    return delivery.overridden(new OrderingService("etcdraft", List.of(ORDERER))).orderers();
  }

  @Test
  void defaultsAreThoseOfFabricAndAskNoOrderer() {
    PeerSettings settings = config.read("peer: {}");
    DeliveryClientSettings delivery = settings.delivery();

    assertThat(delivery.leadership()).isEqualTo(Leadership.NONE);
    assertThat(delivery.election()).isEqualTo(ElectionSettings.defaults());
    assertThat(delivery.timeouts()).isEqualTo(DeliverySettings.defaults());
    assertThat(settings.ordererTransport())
        .isEqualTo(
            GrpcOrdererSettings.defaults(
                new TransportSecurity.Plaintext("set peer.tls.enabled to true")));
    assertThat(delivery.gossipsBlocks()).isTrue();
    assertThat(overridden(delivery)).containsExactly(ORDERER);
  }

  @ParameterizedTest
  @CsvSource({"false, false, NONE", "true, false, STATIC", "false, true, ELECTED"})
  void twoKeysSayWhetherTheNodeLeads(boolean orgLeader, boolean election, Leadership expected) {
    config.variable("CORE_PEER_GOSSIP_ORGLEADER", String.valueOf(orgLeader));

    assertThat(
            config
                .read("peer: {gossip: {useLeaderElection: " + election + "}}")
                .delivery()
                .leadership())
        .isEqualTo(expected);
  }

  @Test
  void staticAndElectedLeaderAtTheSameTimeIsAnError() {
    assertThat(config.errorOf("peer: {gossip: {orgLeader: true, useLeaderElection: true}}"))
        .isEqualTo(
            config.path()
                + ": peer.gossip.orgLeader is 'true': peer.gossip.useLeaderElection is also true;"
                + " set one of them to false");
  }

  @Test
  void allTimesAreRead() {
    PeerSettings settings =
        config.read(
            """
            peer:
              keepalive: {deliveryClient: {interval: 70s, timeout: 7s}}
              gossip:
                election:
                  startupGracePeriod: 1s
                  membershipSampleInterval: 2s
                  leaderAliveThreshold: 3s
                  leaderElectionDuration: 4s
              deliveryclient:
                blockGossipEnabled: false
                minimalReconnectInterval: 1s
                reConnectBackoffThreshold: 2s
                connTimeout: 3s
                reconnectTotalTimeThreshold: 4s
                blockCensorshipTimeoutKey: 5s
            """);
    DeliveryClientSettings delivery = settings.delivery();

    assertThat(delivery.election())
        .isEqualTo(new ElectionSettings(seconds(1), seconds(2), seconds(3), seconds(4)));
    assertThat(delivery.timeouts())
        .isEqualTo(
            new DeliverySettings(seconds(1), seconds(2), seconds(3), seconds(4), seconds(5)));
    assertThat(settings.ordererTransport())
        .isEqualTo(
            new GrpcOrdererSettings(
                new TransportSecurity.Plaintext("set peer.tls.enabled to true"),
                seconds(3),
                seconds(70),
                seconds(7)));
    assertThat(delivery.gossipsBlocks()).isFalse();
  }

  private static Duration seconds(long count) {
    return Duration.ofSeconds(count);
  }

  // ---- other addresses

  private DeliveryClientSettings withAuthorities(String file) {
    return config
        .read(
            """
            peer:
              deliveryclient:
                addressOverrides:
                  - from: other.example:7050
                    to: 192.0.2.1:1
                  - from: orderer.example:7050
                    to: 192.0.2.1:7050
                    caCertsFile: %s
            """
                .formatted(file))
        .delivery();
  }

  private Path authority() {
    return new NodeFolder(folder).peer(0).tlsFolder().resolve("ca.crt");
  }

  @Test
  void ordererIsReachedAtTheAddressThatReplacesTheConfiguredOne() throws IOException {
    Path authority = authority();

    assertThat(overridden(withAuthorities(folder.relativize(authority).toString())))
        .containsExactly(orderer("192.0.2.1:7050", Files.readString(authority)));
  }

  @Test
  void authoritiesAreAlsoFoundInTheWorkingDirectory() throws IOException {
    Path authority = authority();
    Path file = Files.createTempFile(Files.createDirectories(Path.of("target")), "ca", ".pem");
    try {
      Files.copy(authority, file, StandardCopyOption.REPLACE_EXISTING);

      assertThat(overridden(withAuthorities(file.toString())))
          .containsExactly(orderer("192.0.2.1:7050", Files.readString(authority)));
    } finally {
      Files.delete(file);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"absent.pem", "empty.pem"})
  void addressWithoutTheNamedAuthoritiesIsLeftOutWithAWarning(String file) {
    config.file("empty.pem");
    try (LogCapture log = new LogCapture("hearsay.node")) {
      assertThat(overridden(withAuthorities(file))).containsExactly(ORDERER);
      assertThat(log.lines())
          .containsExactly(
              "WARN orderer orderer.example:7050 is contacted at its original address instead of"
                  + " 192.0.2.1:7050: there is no certificate in "
                  + folder.resolve(file));
    }
  }

  @Test
  void variableContainsAddressesAsYamlAndKeepsConfiguredAuthorities() {
    config.variable(
        "CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES",
        "[{from: 'orderer.example:7050', to: '192.0.2.1:7050'}]");

    assertThat(overridden(config.read("peer: {}").delivery()))
        .containsExactly(orderer("192.0.2.1:7050", "configured"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:7050",
        "[a:7050]",
        "[{from: 'a:7050'}]",
        "[{from: 'a:7050', to: nowhere}]",
        "'[{'"
      })
  void unusableAddressesAreErrorsThatNameTheKey(String value) {
    assertThat(config.errorOf("peer: {deliveryclient: {addressOverrides: " + value + "}}"))
        .startsWith(config.path() + ": peer.deliveryclient.addressOverrides is ");
  }
}
