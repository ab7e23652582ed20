// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Valid;
import dev.hearsay.cli.support.GoDuration;
import dev.hearsay.domain.pull.PullSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Settings that start a Fabric peer start a node, or the message names what was set. */
class RealPeerSettingsTest extends ConfigFixture {
  private static final List<String> SPELLINGS =
      List.of("A B", "A,B", "A, B", "\"A B\"", "'A B'", "[A B]", "[A,B]", "[\"A\", \"B\"]", "A,B,");

  static Stream<Arguments> lists() {
    return SPELLINGS.stream()
        .flatMap(spelling ->
            Stream.of(
                arguments(PeerKeys.BOOTSTRAP, spelling, "peer0:7051", "10.0.0.1:8051"),
                arguments(PeerKeys.BOOTSTRAP, spelling, "[::1]:7051", "[fe80::2]:7051"),
                arguments(PeerKeys.METRICS, spelling, "jmx", "my-audit")));
  }

  @ParameterizedTest
  @MethodSource("lists")
  void everySpellingOfAListIsReadLikeThePlainOne(
      Key<List<?>> key, String spelling, String first, String second) {
    String written = spelling.replace("A", first).replace("B", second);

    for (Object raw : List.of(written, List.of(written))) {
      assertThat(key.parser().parse(raw)).hasToString("Valid[value=[%s, %s]]", first, second);
    }
  }

  @Test
  void everyOtherListHoldsPathsOrSections() {
    assertThat(PeerKeys.all())
        .filteredOn(key -> key.fallback() instanceof List<?>)
        .containsExactlyInAnyOrder(
            PeerKeys.BOOTSTRAP,
            PeerKeys.METRICS,
            PeerKeys.TLS_CLIENT_ROOTS,
            PeerKeys.OPERATIONS_TLS_CLIENT_ROOTS,
            PeerKeys.TOKEN_KEY_IDS,
            PeerKeys.ORDERER_ADDRESSES);
    assertThat(PeerKeys.TLS_CLIENT_ROOTS.parser().parse("[a],b.pem 'c'"))
        .isEqualTo(new Valid<>(List.of("[a],b.pem", "'c'")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # What is set                                           | interval, digest, request, response
          pullInterval: 3500ms                                     | 3.5s 1s 1.5s 2s
          pullInterval: 3s                                         | 3s 0.75s 1.5s 1.5s
          pullInterval: 2s                                         | 2s 0.5s 1.5s 1s
          pullInterval: 200ms                                      | 0.2s 0.05s 1.5s 0.1s
          pullInterval: 2s, digestWaitTime: 1s, responseWaitTime: 2s | 2s 0.5s 1.5s 1s
          pullInterval: 2s, digestWaitTime: 200ms                  | 2s 0.2s 1.5s 0.9s
          pullInterval: 2s, responseWaitTime: 1600ms               | 2s 0.1s 1.5s 1.6s
          responseWaitTime: 5s                                     | 7s 1s 1.5s 5s
          digestWaitTime: 3s                                       | 6s 3s 4.5s 2s
          requestWaitTime: 1s                                      | 4s 1s 1.5s 2s
          pullInterval: 2s, requestWaitTime: 1s                    | 2s 0.5s 1.5s 1s
          """)
  void defaultYieldsOnlyIfTheNodeWouldNotStart(String written, String expected) {
    PullSettings pull =
        config.read("peer: {gossip: {" + written + "}}").node().channels().blocks().pull();

    assertThat(
            Stream.of(
                    pull.pullInterval(),
                    pull.digestWaitTime(),
                    pull.requestWaitTime(),
                    pull.responseWaitTime())
                .map(GoDuration::format))
        .containsExactly(expected.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Variable             | Value | In the file                 | The other side of the rule
          PULLINTERVAL           | 2s    | responseWaitTime: 3s        | responseWaitTime is 3s
          PULLINTERVAL           | 50ms  | pullPeerNum: 3              | more than 0.05s
          REQUESTWAITTIME        | 500ms | pullPeerNum: 3              | digestWaitTime is 1s
          REQUESTWAITTIME        | 500ms | pullInterval: 1s            | digestWaitTime is 1s
          REQUESTWAITTIME        | 1.2s  | digestWaitTime: 1400ms      | digestWaitTime is 1.4s
          ALIVEEXPIRATIONTIMEOUT | 3s    | pullPeerNum: 3              | aliveTimeInterval is 5s
          ALIVEEXPIRATIONTIMEOUT | 25s   | aliveTimeInterval: 30s      | aliveTimeInterval is 30s
          """)
  void refusalNamesBothSidesOfTheRule(String name, String value, String inFile, String other) {
    config.variable("CORE_PEER_GOSSIP_" + name, value);

    assertThat(config.errorOf("peer: {gossip: {" + inFile + "}}"))
        .startsWith("environment: CORE_PEER_GOSSIP_%s is '%s'".formatted(name, value))
        .contains(other);
  }

  static Stream<Arguments> extremeValues() {
    return PeerKeys.all().stream()
        .flatMap(key ->
            (switch (key.fallback()) {
                  case Duration _ -> Stream.of("1ns", "1ms", "2000000h");
                  case Number _ -> Stream.of("1", "2147483647");
                  default -> Stream.<String>empty();
                })
                .map(value -> arguments(key.variable(), value)));
  }

  @ParameterizedTest
  @MethodSource("extremeValues")
  void extremeValueStartsTheNodeOrIsNamed(String variable, String value) {
    config.variable(variable, value);

    Throwable refusal = catchThrowable(() -> config.read("peer: {}"));

    if (refusal != null) {
      assertThat(refusal).isInstanceOf(SetupException.class).hasMessageContaining(variable);
      assertThat(refusal.getMessage()).doesNotContainPattern("PT\\d");
    }
  }

  @Test
  void keyThatMicrofabWritesIsListedAsUnused() {
    assertThat(config.read("peer: {tls: {clientRootCAs: {file: ca.pem}}}").unusedKeys())
        .containsExactly("peer.tls.clientRootCAs.file");
    assertThat(config.errorOf("peer: {tls: {clientRootCA: {files: ca.pem}}}"))
        .contains("unknown key");
  }
}
