// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.bootstrap.configuration.InMemoryConfiguration;
import dev.hearsay.bootstrap.log.LogbackLevels;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.GoDuration;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.http.operations.LogSpecHandler;
import dev.hearsay.testkit.scenario.Script;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Fuzzes the parsers of text that operators write. The first byte selects the parser. */
class TextFuzzTest {
  /** YAML is the most expensive of these formats. */
  private static final AllocationLimit LIMIT = TextAllocationTest.YAML;

  private static final Class<?> PROXY =
      ReflectionSupport.tryToLoadClass("dev.hearsay.grpc.HttpsProxy").toOptional().orElseThrow();

  private enum Parser {
    CORE_YAML(TextFuzzTest::coreYaml),
    VARIABLE(TextFuzzTest::variable),
    LOG_SPEC(TextFuzzTest::logSpec),
    PROXY_URL(TextFuzzTest::proxy),
    ADDRESS(TextFuzzTest::address),
    DURATION(TextFuzzTest::duration),
    SCRIPT(TextFuzzTest::script),
    JSON(text -> {
      unlessRejected(() -> JsonObject.parse(text));
      unlessRejected(() -> LogSpecHandler.specIn(text));
    });

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Consumer<String> check;

    Parser(Consumer<String> check) {
      this.check = check;
    }

    @SuppressWarnings("EnumOrdinal") // the first byte is an index into values()
    byte[] seed(String text) {
      return ((char) ordinal() + text).getBytes(UTF_8);
    }
  }

  static Stream<byte[]> seeds() {
    return Stream.of(
        Parser.CORE_YAML.seed(
            """
            times: &times {pullInterval: 4s, aliveTimeInterval: 5s, reconnectInterval: 25s}
            peer:
              listenAddress: 0.0.0.0:7051
              address: 0.0.0.0:7051
              addressAutoDetect: true
              maxRecvMsgSize: 104857600
              keepalive: {minInterval: 60s, client: {interval: 60s, timeout: 20s}}
              gossip:
                <<: *times
                bootstrap: [a:7051, '[::1]:7051']
                propagatePeerNum: 3
                digestWaitTime: 1s
                orgLeader: true
                election: {leaderAliveThreshold: 10s}
              deliveryclient: {reconnectTotalTimeThreshold: 3600s, connTimeout: 3s}
            """),
        Parser.CORE_YAML.seed(
            """
            %TAG !y! tag:yaml.org,2002:
            ---
            peer:
              tls: {enabled: false, cert: {file: ~/a}, clientRootCAs: {files: [b]}}
              BCCSP: {PKCS11: {Pin: "\\x31\\U00000032", KeyIds: [{SKI: !y!int 12, ID: a}]}}
              deliveryclient:
                addressOverrides:
                  - {from: 'a:7050', to: 'b:7050'}
              id: >-
                text
            operations: {listenAddress: ':9443', tls: {enabled: false}}
            metrics: {provider: prometheus}
            hearsay: {adminAddress: 'off'}
            """),
        variableSeed("peer.deliveryclient.addressOverrides", "[&a {from: 'a:1', to: 'b:2'}, *a]"),
        variableSeed("peer.BCCSP.PKCS11.KeyIds", "2a6d peer0, 3b7e peer1"),
        variableSeed("peer.gossip.bootstrap", "a:7051 [::1]:7051"),
        Parser.LOG_SPEC.seed("gossip.comm,msp.=debug:io.grpc=payload:warn"),
        Parser.PROXY_URL.seed("http://me:p%40ss@proxy:3128/ *.example:7050,10.0.0.0/8,::2/64"),
        Parser.ADDRESS.seed("[::1]:7051"),
        Parser.ADDRESS.seed(":0"),
        Parser.DURATION.seed("+1h30m1.5s.25µs"),
        Parser.SCRIPT.seed("seed=7&2.5s=publish:org1-peer0&4s=heal&view=map"),
        Parser.JSON.seed("{\"spec\":\"a\\u0041\",\"list\":[1,-2.5e3,null,true,{}]}"));
  }

  private static byte[] variableSeed(String key, String value) {
    return Parser.VARIABLE.seed((char) InMemoryConfiguration.indexOf(key) + value);
  }

  @MethodSource("seeds")
  @FuzzTest
  void textIsRejectedOrParsedConsistently(byte[] input) {
    if (input.length > 0) {
      Parser parser = Parser.values()[Math.floorMod(input[0], Parser.values().length)];
      String text = new String(input, 1, input.length - 1, UTF_8);
      LIMIT.check(parser.name(), input.length, () -> parser.check.accept(text));
    }
  }

  private static void coreYaml(String text) {
    InMemoryConfiguration.problem(text.getBytes(UTF_8))
        .ifPresent(message -> assertThat(message).isNotBlank().hasLineCount(1));
  }

  private static void variable(String text) {
    if (!text.isEmpty()) {
      InMemoryConfiguration.parseVariable(text.charAt(0), text.substring(1));
    }
  }

  private static void logSpec(String text) {
    LogbackLevels levels = ReflectionSupport.newInstance(LogbackLevels.class, new LoggerContext());
    Optional<String> normalized =
        unlessRejected(() -> {
          levels.activate(text);
          return levels.spec();
        });
    if (normalized.isPresent()) {
      levels.activate(normalized.get());
      assertThat(levels.spec()).isEqualTo(normalized.get());
    }
  }

  /** A space separates the URL from the exceptions. Nothing is resolved or dialed. */
  private static void proxy(String text) {
    String[] parts = text.split(" ", 2);
    Object proxy =
        call(PROXY, "in", Map.of("HTTPS_PROXY", parts[0], "NO_PROXY", parts[parts.length - 1]));
    Endpoint target = Endpoint.of("orderer.example", 7050);
    call(proxy, "isFor", target);
    call(proxy, "isFor", Endpoint.of("192.0.2.7", 7050));
    if (unlessRejected(() -> call(proxy, "endpoint")).isPresent()) {
      call(proxy, "to", target, new InetSocketAddress(InetAddress.getLoopbackAddress(), 3128));
    }
  }

  /** The proxy class is package-private in another module. */
  private static Object call(Object proxy, String name, Object... arguments) {
    return Stream.of(PROXY.getDeclaredMethods())
        .filter(method -> method.getName().equals(name))
        .map(method -> ReflectionSupport.invokeMethod(method, proxy, arguments))
        .findFirst()
        .orElseThrow();
  }

  private static void address(String text) {
    Endpoint endpoint = new Endpoint(text);
    if (endpoint.isDialable()) {
      assertThat(Endpoint.of(endpoint.host(), endpoint.port()).host()).isEqualTo(endpoint.host());
    }
    ListenAddress.parse(text)
        .ifPresent(listen -> assertThat(ListenAddress.parse(listen.toString())).contains(listen));
  }

  private static void duration(String text) {
    GoDuration.parse(text)
        .ifPresent(time -> {
          String printed = time.toSeconds() + "s" + time.toNanosPart() + "ns";
          assertThat(GoDuration.parse(printed)).contains(time);
        });
  }

  private static void script(String text) {
    unlessRejected(() -> Script.parse(text))
        .ifPresent(script -> assertThat(Script.parse(script.toString())).isEqualTo(script));
  }

  private static <T> Optional<T> unlessRejected(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException rejected) {
      return Optional.empty();
    }
  }
}
