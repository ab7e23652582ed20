// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.application.base.SetupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationErrorsTest extends ConfigFixture {

  @Test
  void keyInAnHsmIsReportedUnlessThereIsAFile() {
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
  void nodeDoesNotGuessWhetherToUseTls() {
    config.variable("CORE_PEER_TLS_ENABLED", "");

    assertThat(config.errorOf("peer: {tls: {cert: {file: server.crt}}}"))
        .startsWith(config.path() + ": peer.tls.enabled is not set");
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
  void misspelledKeyIsReportedInEverySectionThatIsRead(
      String yaml, String misspelled, String nearest) {
    assertThat(config.errorOf(yaml))
        .endsWith("unknown key %s, the closest match is %s".formatted(misspelled, nearest));
  }

  @Test
  void misspelledVariableIsReportedInEverySectionThatIsRead() {
    config.variable("CORE_PEER_TLS_ENABELD", "true");
    config.variable("CORE_OPERATIONS_LISTENADRESS", "a");

    assertThat(config.errorOf("peer: {}"))
        .contains("CORE_PEER_TLS_ENABELD, the closest match is CORE_PEER_TLS_ENABLED")
        .contains("the closest match is CORE_OPERATIONS_LISTENADDRESS");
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
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          peer: {gossip: {pullInterval: 4}}                  | not a duration with a unit
          peer: {gossip: {pullPeerNum: many}}                | peer.gossip.pullPeerNum is 'many': not a whole number
          peer: {gossip: {pullPeerNum: -1}}                  | negative
          peer: {addressAutoDetect: perhaps}                 | neither true nor false
          peer: {localMspId: [a, b]}                         | it is a list
          peer: {gossip: {bootstrap: 'a:1 b'}}               | peer.gossip.bootstrap is 'a:1 b': 'b' is not host:port
          peer: {gossip: {externalEndpoint: 'a:99999'}}      | peer.gossip.externalEndpoint is 'a:99999': not host:port
          peer: {gossip: {endpoint: a}}                      | peer.gossip.endpoint is 'a': not host:port
          peer: {address: a}                                 | peer.address is 'a': not host:port
          peer: {listenAddress: 'a:b'}                       | peer.listenAddress is 'a:b'
          peer: {gossip: {externalEndpoint: 'a\u2011b:1'}}   | it contains a non-breaking hyphen (U+2011); replace it with an ASCII character
          peer: {gossip: {bootstrap: ['a\u200b.org1:7051']}} | it contains a zero width space (U+200B)
          peer: {address: 'peer0\u2011org1:7051'}            | it contains a non-breaking hyphen (U+2011)
          metrics: {provider: carbon}                        | metrics.provider is 'carbon': not a supported provider; use prometheus or disabled
          metrics: {address: nowhere}                        | metrics.address is 'nowhere': not host:port
          metrics: {provider: disabled, address: 'a:1'}      | metrics.address is 'a:1': metrics.provider is disabled; remove one of the two settings
          {metrics: {provider: prometheus}, operations: {listenAddress: a}} | operations.listenAddress is 'a': not host:port
          {metrics: {address: 'a:1'}, operations: {listenAddress: 'b:2'}}   | metrics.address is 'a:1': it conflicts with operations.listenAddress, which is b:2; remove one of the two settings
          """)
  void invalidValueIsReported(String yaml, String problem) {
    assertThat(config.errorOf(yaml)).contains(problem);
  }

  @Test
  void missingMspDirectoryIsReported() {
    assertThat(config.errorOf("peer: {mspConfigPath: nowhere}"))
        .contains("peer.mspConfigPath is 'nowhere': no such directory")
        .contains("cacerts, signcerts, and keystore");
  }

  @Test
  void malformedVariableIsReportedByItsName() {
    config.variable("CORE_PEER_GOSSIP_DIALTIMEOUT", "soon");

    assertThat(config.errorOf("peer: {}"))
        .startsWith("environment: CORE_PEER_GOSSIP_DIALTIMEOUT is 'soon'");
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

  @ParameterizedTest
  @ValueSource(strings = {"C:\\Users\\me\\msp", "C:\\keys", "..\\msp", "C:\\temp\\01"})
  void windowsPathInDoubleQuotesIsReportedWithAHint(String path) {
    assertThat(config.errorOf("peer:\n  mspConfigPath: \"" + path + "\""))
        .contains("backslash", "single quotes");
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
  void contradictoryTimeoutsAreReported() {
    assertThat(config.errorOf("peer: {gossip: {aliveExpirationTimeout: 1s}}"))
        .startsWith(config.path() + ": peer.gossip.aliveExpirationTimeout is '1s'")
        .contains("peer.gossip.aliveTimeInterval is 5s")
        .endsWith("remove the setting");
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
