// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.http.operations.OperationsSettings;
import dev.hearsay.peer.admin.AdminSettings;
import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.admin.HttpSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class PeerSettingsReaderTest extends ConfigFixture {

  @Test
  void withoutConfigurationFabricsDefaultsApply() {
    PeerSettings settings = config.read("peer: {}");

    assertThat(settings.msp().id()).isEqualTo("SampleOrg");
    assertThat(settings.node().features()).isEqualTo(FeatureSettings.defaults());
    assertThat(settings.listen()).isEqualTo(new ListenAddress("0.0.0.0", 7051));
    assertThat(settings.endpoints().bootstrap()).isEmpty();
    assertThat(settings.endpoints().external()).isEqualTo(Endpoint.NONE);
    assertThat(settings.operations().address()).isEqualTo(new HttpAddress.Off());
    assertThat(settings.admin())
        .isEqualTo(
            new AdminSettings(
                new HttpAddress.Default(
                    new ListenAddress("127.0.0.1", 9444), "hearsay.adminAddress"),
                new HttpSecurity.Plaintext(),
                false));
    assertThat(settings.signatureProvider()).isEqualTo("auto");
  }

  @Test
  void readsInternalSettings() {
    assertThat(config.read("hearsay: {compression: off}").node().features())
        .isEqualTo(FeatureSettings.defaults().with(settings -> settings.compresses = false));
    assertThat(config.read("hearsay: {listInServiceDiscovery: false}").node().features())
        .isEqualTo(FeatureSettings.defaults().with(settings -> settings.startsListed = false));
  }

  @Test
  void externalEndpointReplacesAWildcardEndpoint() {
    PeerSettings settings =
        config.read("peer: {gossip: {endpoint: '0.0.0.0:7051', externalEndpoint: 'public:443'}}");

    assertThat(settings.endpoints().internal()).isEqualTo(Endpoint.parse("public:443"));
  }

  @Test
  void readsAFileInFabricsStyle() {
    PeerSettings settings =
        config.read(
            """
            peer:
              localMspId: Org1MSP
              address: peer0.org1:7051
              listenAddress: 127.0.0.1:0
              gossip:
                bootstrap:
                  - peer1.org1:7051
                  - peer2.org1:7051
                externalEndpoint: example.org:443
                aliveTimeInterval: 500ms
                propagatePeerNum: 4
            """);

    assertThat(settings.msp().id()).isEqualTo("Org1MSP");
    assertThat(settings.listen()).isEqualTo(new ListenAddress("127.0.0.1", 0));
    assertThat(settings.endpoints().bootstrap())
        .containsExactly(Endpoint.parse("peer1.org1:7051"), Endpoint.parse("peer2.org1:7051"));
    assertThat(settings.endpoints().internal()).isEqualTo(Endpoint.parse("peer0.org1:7051"));
    assertThat(settings.endpoints().external()).isEqualTo(Endpoint.parse("example.org:443"));
    assertThat(settings.node().push().propagatePeerNum()).isEqualTo(4);
  }

  @Test
  void zeroAndEmptyValuesMeanTheDefault() {
    PeerSettings settings =
        config.read(
            "peer: {gossip: {pullInterval: 0s, pullPeerNum: 0, dialTimeout: '', bootstrap: ''}}");

    assertThat(settings.node().discovery().pullInterval()).isEqualTo(Duration.ofSeconds(4));
    assertThat(settings.node().discovery().pullPeerNum()).isEqualTo(3);
    assertThat(settings.transport().timeouts().dial()).isEqualTo(Duration.ofSeconds(3));
    assertThat(settings.endpoints().bootstrap()).isEmpty();
  }

  @Test
  void environmentOverridesTheFile() {
    config.variable("CORE_PEER_GOSSIP_PULLINTERVAL", "9s");
    config.variable("CORE_PEER_GOSSIP_BOOTSTRAP", "a.example:1  b.example:2");
    config.variable("CORE_PEER_LOCALMSPID", "Org9MSP");
    config.variable("CORE_PEER_GOSSIP_PULLPEERNUM", "");
    config.variable("CORE_VM_ENDPOINT", "no matter");

    PeerSettings settings =
        config.read("peer: {localMspId: Org1MSP, gossip: {pullInterval: 1s, pullPeerNum: 7}}");

    assertThat(settings.node().discovery().pullInterval()).isEqualTo(Duration.ofSeconds(9));
    assertThat(settings.node().discovery().pullPeerNum()).isEqualTo(7);
    assertThat(settings.endpoints().bootstrap())
        .containsExactly(Endpoint.parse("a.example:1"), Endpoint.parse("b.example:2"));
    assertThat(settings.msp().id()).isEqualTo("Org9MSP");
  }

  @Test
  void keysIgnoreCase() {
    PeerSettings settings = config.read("Peer: {GOSSIP: {PullInterval: 9s}}");

    assertThat(settings.node().discovery().pullInterval()).isEqualTo(Duration.ofSeconds(9));
  }

  @Test
  void privateDataIsInADirectoryForEachPort() {
    PeerSettings settings =
        config.read(
            """
            peer:
              fileSystemPath: /var/hyperledger/production
              listenAddress: 0.0.0.0:8051
              gossip: {pvtData: {transientstoreMaxBlockRetention: 500}}
            hearsay: {transientStoreBytes: 1000000}
            """);

    assertThat(settings.privateData())
        .isEqualTo(
            new PeerSettings.PrivateData(
                config.path().resolve("/var/hyperledger/production/hearsay-8051"), 1_000_000, 500));
  }

  @Test
  void privateDataIsNextToTheFileByDefault() {
    PeerSettings.PrivateData privateData = config.read("peer: {}").privateData();

    assertThat(privateData.folder())
        .isEqualTo(config.path().resolveSibling("production/hearsay-7051"));
    assertThat(privateData.maxBytes()).isEqualTo(1 << 30);
    assertThat(privateData.maxBlockRetention()).isEqualTo(20_000);
  }

  @Test
  void invisibleCharactersAroundValuesDoNotCount() {
    PeerSettings settings =
        config.read(
            "peer:\n  localMspId: Org1MSP\u00a0\n  gossip:\n    bootstrap: [a:1\u200b, b:2\u00a0]");

    assertThat(settings.msp().id()).isEqualTo("Org1MSP");
    assertThat(settings.endpoints().bootstrap())
        .containsExactly(Endpoint.parse("a:1"), Endpoint.parse("b:2"));
  }

  @Test
  void unusedKeysAreReportedInOneLine() {
    config.variable("CORE_PEER_GOSSIP_STATE_ENABLED", "true");
    PeerSettings settings =
        config.read(
            """
            peer:
              gossip:
                nonBlockingCommitMode: true
                pvtData:
                  implicitCollectionDisseminationPolicy:
                    maxPeerCount: 2
            """);

    assertThat(settings.notices())
        .contains(
            "configured but not used by this version: peer.gossip.nonBlockingCommitMode,"
                + " peer.gossip.pvtData.implicitCollectionDisseminationPolicy.maxPeerCount,"
                + " CORE_PEER_GOSSIP_STATE_ENABLED");
  }

  @Test
  void nothingIsReportedIfAllKeysAreUsed() {
    assertThat(config.read("peer: {localMspId: Org1MSP}").notices()).isEmpty();
  }

  @Test
  void unknownKeysOfOtherSectionsAreIgnored() {
    PeerSettings settings =
        config.read("peer: {id: jdoe, handlers: {authFilters: [{name: x}]}}\nvm: {x: 1}");

    assertThat(settings.unusedKeys()).isEmpty();
  }

  @Test
  void relativePathsStartAtTheFolderOfTheFile() {
    config.file("tls/server.crt");
    config.file("tls/server.key");
    config.file("tls/ca.crt");

    PeerSettings settings =
        config.read(
            """
            peer:
              mspConfigPath: msp
              tls:
                enabled: true
                cert: {file: tls/server.crt}
                key: {file: tls/../tls/server.key}
                rootcert: {file: %s}
                clientRootCAs: {files: [tls/ca.crt]}
            """
                .formatted(folder.resolve("tls/ca.crt")));

    Path certificate = folder.resolve("tls/server.crt");
    Path key = folder.resolve("tls/server.key");
    Path root = folder.resolve("tls/ca.crt");
    assertThat(settings.msp().folder()).isEqualTo(folder.resolve("msp"));
    assertThat(settings.transport().security())
        .isEqualTo(MutualTls.of(new KeyFiles(certificate, key), List.of(root)));
  }

  @Test
  void nodeRunsWithoutMetricsIfTheFileOfAPeerNamesStatsd() {
    try (LogCapture log = new LogCapture("hearsay.node")) {
      assertThat(operations("metrics: {provider: statsd}"))
          .isEqualTo(operations("metrics: {provider: disabled}"));
      assertThat(log.lines()).singleElement().asString().startsWith("WARN no metrics are sent");
    }
  }

  @Test
  void operationsAreServedOnlyWhereAnAddressIsConfigured() {
    assertThat(operations("metrics: {provider: disabled}"))
        .isEqualTo(
            new OperationsSettings(new HttpAddress.Off(), false, new HttpSecurity.Plaintext()));
    assertThat(operations("operations: {listenAddress: 'a:1'}"))
        .isEqualTo(servedAt("operations.listenAddress", false));
  }

  @Test
  void metricsAreServedOnlyIfConfigured() {
    assertThat(operations("{metrics: {provider: Prometheus}, operations: {listenAddress: 'a:1'}}"))
        .isEqualTo(servedAt("operations.listenAddress", true));
    assertThat(operations("metrics: {address: 'a:1'}"))
        .isEqualTo(servedAt("metrics.address", true));
    assertThat(operations("{metrics: {address: 'a:1'}, operations: {listenAddress: 'a:1'}}"))
        .isEqualTo(servedAt("metrics.address", true));
  }

  @Test
  void metricsWithoutAddressAreServedAtFabricsDefault() {
    assertThat(operations("metrics: {provider: prometheus}").address())
        .isEqualTo(
            new HttpAddress.On(new ListenAddress("127.0.0.1", 9443), "operations.listenAddress"));
  }

  private OperationsSettings operations(String yaml) {
    return config.read(yaml).operations();
  }

  private static OperationsSettings servedAt(String key, boolean metrics) {
    return new OperationsSettings(
        new HttpAddress.On(new ListenAddress("a", 1), key), metrics, new HttpSecurity.Plaintext());
  }

  @Test
  void filesForTlsOfOperationsAreReadOnlyIfItIsOn() {
    String files = "cert: {file: a.crt}, key: {file: a.key}, clientRootCAs: {files: [ca.crt]}";
    String yaml = "operations: {listenAddress: 'a:1', tls: {enabled: %s, %s}}";
    assertThat(operations(yaml.formatted(false, files)).security())
        .isEqualTo(new HttpSecurity.Plaintext());
    assertThat(config.errorOf(yaml.formatted(true, files)))
        .contains("operations.tls.cert.file is 'a.crt': no such file");

    List.of("a.crt", "a.key", "ca.crt").forEach(config::file);

    assertThat(operations(yaml.formatted(true, files + ", clientAuthRequired: true")).security())
        .isEqualTo(
            new HttpSecurity.Tls(
                folder.resolve("a.crt"),
                folder.resolve("a.key"),
                true,
                List.of(folder.resolve("ca.crt"))));
    assertThat(config.errorOf(yaml.formatted(true, "cert: {file: a.crt}")))
        .contains("operations.tls.key.file")
        .contains("operations.tls.enabled is true and requires it");
  }

  @Test
  void addressForAllInterfacesIsReplacedByTheMachinesAddress() {
    assertThat(internal("peer: {address: '0.0.0.0:7051'}")).isEqualTo("192.0.2.7:7051");
    assertThat(internal("peer: {address: '[::]:7052'}")).isEqualTo("192.0.2.7:7052");
    assertThat(internal("peer: {address: 'peer0:7051', addressAutoDetect: true}"))
        .isEqualTo("192.0.2.7:7051");
    assertThat(internal("peer: {address: 'peer0:7051'}")).isEqualTo("peer0:7051");
    assertThat(internal("peer: {address: '0.0.0.0:1', gossip: {endpoint: 'me:9'}}"))
        .isEqualTo("me:9");
  }

  @Test
  void ambiguousAddressIsReportedWithTheOthers() {
    config.machineAddresses("192.0.2.7", "172.17.0.1", "198.51.100.9");

    PeerSettings settings = config.read("peer: {}");

    assertThat(settings.endpoints().internal().text()).isEqualTo("192.0.2.7:7051");
    assertThat(settings.notices())
        .singleElement(InstanceOfAssertFactories.STRING)
        .contains(
            "advertises 192.0.2.7:7051",
            "172.17.0.1:7051, 198.51.100.9:7051",
            "peer.gossip.endpoint");
    assertThat(config.read("peer: {gossip: {endpoint: 'me:9'}}").notices()).isEmpty();
    assertThat(config.read("peer: {address: 'me:9'}").notices()).isEmpty();
  }

  @Test
  void nodeThatListensAtOneAddressAnnouncesIt() {
    config.machineAddresses("192.0.2.7", "198.51.100.9");

    PeerSettings settings = config.read("peer: {listenAddress: '198.51.100.9:7051'}");

    assertThat(settings.endpoints().internal().text()).isEqualTo("198.51.100.9:7051");
    assertThat(settings.notices()).isEmpty();
  }

  private String internal(String yaml) {
    return config.read(yaml).endpoints().internal().text();
  }

  @Test
  void anAddressWithoutHostMeansAllInterfaces() {
    PeerSettings settings =
        config.read("{peer: {address: ':7051', listenAddress: ':7052'}, metrics: {address: ':0'}}");

    assertThat(settings.listen()).isEqualTo(new ListenAddress("0.0.0.0", 7052));
    assertThat(settings.endpoints().internal().text()).isEqualTo("192.0.2.7:7051");
    assertThat(settings.operations().address())
        .isEqualTo(new HttpAddress.On(new ListenAddress("0.0.0.0", 0), "metrics.address"));
  }

  @Test
  void keyMayBeInAnotherDirectory() {
    assertThat(config.read("peer: {mspConfigPath: msp}").msp().keystore())
        .isEqualTo(folder.resolve("msp/keystore"));
    assertThat(
            config.read("peer: {BCCSP: {SW: {FileKeyStore: {KeyStore: keys}}}}").msp().keystore())
        .isEqualTo(folder.resolve("keys"));
  }

  @Test
  void namesThatNothingReadsAreReportedWithTheUnusedKeys() {
    config.variable("CORE_PEER_GOSSIP_SKIPHANDSHAKE", "true");
    config.variable("CORE_LOGGING_LEVEL", "info");
    config.variable("CORE_VM_ENDPOINT", "unix:///host/var/run/docker.sock");
    config.variable("CORES", "2");

    PeerSettings settings =
        config.read("{peer: {events: {buffersize: 1}, jobs: 4}, metrics: {enabled: false}}");

    assertThat(settings.unusedKeys())
        .containsExactly(
            "metrics.enabled", "peer.jobs", "CORE_LOGGING_LEVEL", "CORE_PEER_GOSSIP_SKIPHANDSHAKE");
  }

  @Test
  void variablesForMetricsOverruleTheFile() {
    config.variable("CORE_METRICS_PROVIDER", "prometheus");
    config.variable("CORE_OPERATIONS_LISTENADDRESS", "a:1");
    assertThat(operations("metrics: {address: 'b:2'}"))
        .isEqualTo(servedAt("operations.listenAddress", true));

    config.variable("CORE_METRICS_PROVIDER", "disabled");
    assertThat(operations("metrics: {address: 'b:2'}"))
        .isEqualTo(servedAt("operations.listenAddress", false));
  }

  @Test
  void variableThatDisablesMetricsLeavesTheOtherOperationsAtTheirAddress() {
    config.variable("CORE_METRICS_PROVIDER", "disabled");

    assertThat(operations("metrics: {address: 'a:1'}"))
        .isEqualTo(servedAt("metrics.address", false));
  }

  @Test
  void variableForTheMetricsAddressOverrulesTheFile() {
    config.variable("CORE_METRICS_ADDRESS", "a:1");
    assertThat(operations("{metrics: {provider: disabled}, operations: {listenAddress: 'b:2'}}"))
        .isEqualTo(servedAt("metrics.address", true));
  }
}
