// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.application.base.SetupException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationErrorsTest {
  @TempDir private Path folder;
  private ConfigFolder config;

  @BeforeEach
  void prepare() {
    config = new ConfigFolder(folder);
  }

  @Test
  void aKeyInAHardwareModuleIsNamedUnlessThereIsAFile() {
    String yaml = "peer: {mspConfigPath: msp, BCCSP: {Default: PKCS11, PKCS11: {Pin: 98765432}}}";

    assertThat(config.errorOf(yaml))
        .contains("peer.BCCSP.Default", "is in an HSM", "a file in ")
        .doesNotContain("98765432");

    config.file("msp/keystore/key.pem");
    assertThat(config.read(yaml).msp().id()).isEqualTo("SampleOrg");
  }

  @Test
  void unknownKeyIsReportedWithTheMostSimilarKnownOne() {
    assertThat(config.errorOf("peer: {gossip: {pullIntervall: 4s}}"))
        .isEqualTo(
            config.path()
                + ": unknown key peer.gossip.pullIntervall, the closest match is"
                + " peer.gossip.pullInterval");
  }

  @Test
  void unknownKeyOfTheHearsaySectionIsReported() {
    config.variable("CORE_HEARSAY_PROVIDER", "bc");

    assertThat(config.errorOf("hearsay: {signatureProvidr: bc}"))
        .contains("hearsay.signatureProvidr, the closest match is hearsay.signatureProvider")
        .contains("CORE_HEARSAY_PROVIDER, the closest match is");
  }

  @ParameterizedTest
  @CsvSource({
    "'peer: {tls: {enabeld: true}}', peer.tls.enabeld, peer.tls.enabled",
    "'peer: {tls: {clientRootCA: {files: [a]}}}', peer.tls.clientRootCA.files,"
        + " peer.tls.clientRootCAs.files",
    "'peer: {keepalive: {client: {intervall: 1s}}}', peer.keepalive.client.intervall,"
        + " peer.keepalive.client.interval",
    "'peer: {keepalive: {deliverClient: {timeout: 1s}}}', peer.keepalive.deliverClient.timeout,"
        + " peer.keepalive.deliveryClient.timeout",
    "'operations: {listenAdress: a}', operations.listenAdress, operations.listenAddress",
    "'metrics: {providr: prometheus}', metrics.providr, metrics.provider",
    "'peer: {listenAdress: a}', peer.listenAdress, peer.listenAddress",
    "'peer: {tsl: {enabled: true}}', peer.tsl.enabled, peer.tls.enabled"
  })
  void misspeltKeyIsReportedInEverySectionThatIsRead(String yaml, String misspelt, String nearest) {
    assertThat(config.errorOf(yaml))
        .endsWith("unknown key %s, the closest match is %s".formatted(misspelt, nearest));
  }

  @Test
  void misspeltVariableIsReportedInEverySectionThatIsRead() {
    config.variable("CORE_PEER_TLS_ENABELD", "true");
    config.variable("CORE_OPERATIONS_LISTENADRESS", "a");

    assertThat(config.errorOf("peer: {}"))
        .contains("CORE_PEER_TLS_ENABELD, the closest match is CORE_PEER_TLS_ENABLED")
        .contains("the closest match is CORE_OPERATIONS_LISTENADDRESS");
  }

  @Test
  void unknownMetricsProviderOrAddressIsRejected() {
    assertThat(config.errorOf("metrics: {provider: carbon}"))
        .contains("metrics.provider is 'carbon'")
        .contains("use prometheus or disabled");
    assertThat(
            config.errorOf(
                "{metrics: {provider: prometheus}, operations: {listenAddress: nowhere}}"))
        .contains("operations.listenAddress is 'nowhere': not host:port");
    assertThat(config.errorOf("metrics: {address: nowhere}"))
        .contains("metrics.address is 'nowhere': not host:port");
  }

  @Test
  void twoDifferentMetricsAddressesAreRejected() {
    assertThat(config.errorOf("{metrics: {address: 'a:1'}, operations: {listenAddress: 'b:2'}}"))
        .endsWith(
            "metrics.address is 'a:1': it conflicts with operations.listenAddress, which is b:2;"
                + " remove one of the two settings");
  }

  @Test
  void metricsAddressWithDisabledProviderIsRejected() {
    assertThat(config.errorOf("metrics: {provider: disabled, address: 'a:1'}"))
        .endsWith(
            "metrics.address is 'a:1': metrics.provider is disabled; remove one of the two"
                + " settings");
  }

  @Test
  void allUnknownKeysAreReportedTogether() {
    config.variable("CORE_PEER_GOSSIP_BOOTSTRP", "a:1");

    assertThat(config.errorOf("peer: {gossip: {stat: {enabled: true}, dialTimout: 1s}}"))
        .contains("peer.gossip.stat.enabled, the closest match is peer.gossip.state.enabled")
        .contains("peer.gossip.dialTimout, the closest match is peer.gossip.dialTimeout")
        .contains("CORE_PEER_GOSSIP_BOOTSTRP, the closest match is CORE_PEER_GOSSIP_BOOTSTRAP");
  }

  @Test
  void malformedValueIsReportedWithReasonAndRemedy() {
    assertThat(config.errorOf("peer: {gossip: {pullInterval: 4 bananas}}"))
        .isEqualTo(
            config.path()
                + ": peer.gossip.pullInterval is '4 bananas': not a duration with a unit; use a"
                + " duration such as 4s or 1500ms");
    assertThat(config.errorOf("peer: {gossip: {pullInterval: 4}}"))
        .contains("not a duration with a unit");
    assertThat(config.errorOf("peer: {gossip: {pullPeerNum: many}}"))
        .contains("peer.gossip.pullPeerNum is 'many': not a whole number");
    assertThat(config.errorOf("peer: {gossip: {pullPeerNum: -1}}")).contains("negative");
    assertThat(config.errorOf("peer: {addressAutoDetect: perhaps}"))
        .contains("neither true nor false");
    assertThat(config.errorOf("peer: {localMspId: [a, b]}")).contains("it is a list");
  }

  @Test
  void malformedVariableIsReportedByItsName() {
    config.variable("CORE_PEER_GOSSIP_DIALTIMEOUT", "soon");

    assertThat(config.errorOf("peer: {}"))
        .startsWith("environment: CORE_PEER_GOSSIP_DIALTIMEOUT is 'soon'");
  }

  @Test
  void malformedEndpointIsReportedForEveryKey() {
    assertThat(config.errorOf("peer: {gossip: {bootstrap: 'a:1 b'}}"))
        .contains("peer.gossip.bootstrap is 'a:1 b': 'b' is not host:port");
    assertThat(config.errorOf("peer: {gossip: {externalEndpoint: 'a:99999'}}"))
        .contains("peer.gossip.externalEndpoint is 'a:99999': not host:port");
    assertThat(config.errorOf("peer: {gossip: {endpoint: a}}"))
        .contains("peer.gossip.endpoint is 'a'");
    assertThat(config.errorOf("peer: {address: a}")).contains("peer.address is 'a'");
    assertThat(config.errorOf("peer: {listenAddress: 'a:b'}"))
        .contains("peer.listenAddress is 'a:b'");
  }

  @Test
  void addressWithATypographicCharacterIsReportedWithItsName() {
    assertThat(config.errorOf("peer: {gossip: {externalEndpoint: 'peer0\u2011org1:7051'}}"))
        .contains("it contains a non-breaking hyphen (U+2011); replace it with an ASCII character");
    assertThat(config.errorOf("peer: {gossip: {bootstrap: ['a\u200b.org1:7051']}}"))
        .contains("it contains a zero width space (U+200B)");
    assertThat(config.errorOf("peer: {address: 'peer0\u2011org1:7051'}"))
        .contains("it contains a non-breaking hyphen (U+2011)");
  }

  /** As {@code docker run --env-file} leaves them. */
  @Test
  void quotationMarksWithinAVariableAreReported() {
    config.variable("CORE_PEER_LOCALMSPID", "\"Org1MSP\"");

    assertThat(config.errorOf("peer: {}"))
        .contains("CORE_PEER_LOCALMSPID is '\"Org1MSP\"': the quotation marks are part of the");
  }

  @Test
  void withoutMachineAddressTheKeyToSetIsNamed() {
    config.machineAddresses();

    assertThat(config.errorOf("peer: {}"))
        .contains("peer.address is '0.0.0.0:7051'")
        .contains("set peer.gossip.endpoint");
  }

  @Test
  void invalidYamlIsReportedWithItsLine() {
    assertThat(config.errorOf("peer:\n  gossip: [1, 2\n"))
        .startsWith(config.path() + ": line ")
        .endsWith("correct the YAML");
    assertThat(config.errorOf("peer: {}\npeer: {}")).contains("line 2");
    assertThat(config.errorOf("")).contains("the file is empty");
    assertThat(config.errorOf("just text")).contains("begin with 'peer:'");
    assertThat(config.errorOf("peer: {gossip: {bootstrap: [null]}}"))
        .contains("peer.gossip.bootstrap has an empty element");
  }

  @Test
  void aliasBombIsRejected() {
    StringBuilder yaml = new StringBuilder("peer:\n  a0: &a0 [x]\n");
    for (int i = 1; i < 100; i++) {
      yaml.append("  a%s: &a%s [*a%s, *a%s]\n".formatted(i, i, i - 1, i - 1));
    }

    assertThat(config.errorOf(yaml.toString())).endsWith("correct the YAML");
  }

  @Test
  void tooLargeOrMissingFileIsRejected() {
    assertThat(config.errorOf("#".repeat((1 << 20) + 1))).contains("larger than 1 MiB");
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(() -> config.reader().read(folder.resolve("none.yaml")))
        .withMessage(folder.resolve("none.yaml") + ": no such file; specify one with --config");
  }

  @Test
  void missingTlsFileIsReported() {
    config.file("server.crt");

    assertThat(config.errorOf("peer: {tls: {enabled: true}}"))
        .contains("peer.tls.cert.file is ''")
        .contains("it is required when TLS is enabled");
    assertThat(
            config.errorOf(
                "peer: {tls: {enabled: true, cert: {file: server.crt}, key: {file: no.key}}}"))
        .contains("peer.tls.key.file is 'no.key': no such file: " + folder.resolve("no.key"));
  }

  @Test
  void clientCertificateWithoutKeyIsRejected() {
    config.file("a.pem");

    assertThat(
            config.errorOf(
                """
                peer:
                  tls:
                    enabled: true
                    cert: {file: a.pem}
                    key: {file: a.pem}
                    rootcert: {file: a.pem}
                    clientCert: {file: a.pem}
                """))
        .contains("peer.tls.clientCert.file is 'a.pem': peer.tls.clientKey.file is not set");
  }

  @Test
  void missingMspFolderIsReported() {
    assertThat(config.errorOf("peer: {mspConfigPath: nowhere}"))
        .contains("peer.mspConfigPath is 'nowhere': no such directory")
        .contains("cacerts, signcerts, and keystore");
  }

  @Test
  void contradictoryTimesAreReported() {
    assertThat(config.errorOf("peer: {gossip: {aliveExpirationTimeout: 1s}}"))
        .startsWith(config.path() + ": aliveExpirationTimeout")
        .contains("aliveTimeInterval")
        .endsWith("correct or remove it");
  }

  @Test
  void zeroThatTheTransportCannotUseIsReported() {
    assertThat(config.errorOf("peer: {keepalive: {minInterval: 0s}}"))
        .startsWith(config.path() + ": ")
        .contains("keepalive")
        .endsWith("correct or remove it");
  }

  @Test
  void everyErrorIsOneShortLine() {
    assertThat(config.errorOf("peer: {gossip: {pullInterval: \"a\\nb\"}}")).doesNotContain("\n");
    assertThat(config.errorOf("peer: {localMspId: x, gossip: {pullInterval: [1, 2]}}"))
        .doesNotContain("\n");
    assertThat(config.errorOf("peer: {gossip: {pullInterval: " + "9".repeat(500) + "}}"))
        .hasSizeLessThan(400);
  }

  @Test
  void yamlInAnEnvironmentVariableHasTheSameLimitsAsTheFile() {
    config.variable("CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES", "[".repeat(60_000));
    assertThat(config.errorOf("peer: {}")).contains("ADDRESSOVERRIDES", "not valid YAML");

    config.variable("CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES", "&a [{from: {x: *a}, to: b}]");
    assertThat(config.errorOf("peer: {}")).contains("ADDRESSOVERRIDES", "not valid YAML");
  }

  @Test
  void hugeValueIsRejectedWithoutBeingPrinted() {
    assertThat(config.errorOf("peer: {gossip: {bootstrap: '" + "a:1 ".repeat(20_000) + "'}}"))
        .endsWith("peer.gossip.bootstrap has more than 65536 characters; shorten it");
  }
}
