// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FabricLogSpecTest {
  private final LoggerContext logging = new LoggerContext();

  @ParameterizedTest
  @CsvSource({
    "info, INFO, INFO, INFO",
    "WARNING, WARN, WARN, WARN",
    "'', INFO, INFO, INFO",
    "gossip=debug:warn, DEBUG, WARN, WARN",
    "error:gossip.comm=debug, DEBUG, ERROR, ERROR",
    "gossip.comm=error, INFO, INFO, INFO",
    "'gossip,msp=debug:error', DEBUG, DEBUG, ERROR",
    "gossip.state.=debug:gossip=warn, DEBUG, INFO, INFO",
    "gossip.=debug:warn, WARN, WARN, WARN",
    "msp.identity=payload:fatal, ERROR, TRACE, ERROR",
    "hearsay.node=debug:warn, DEBUG, WARN, WARN"
  })
  void loggersHaveTheLevelsOfFabrics(String spec, String node, String crypto, String others) {
    new FabricLogSpec(spec).apply(logging);

    assertThat(level("hearsay.node")).isEqualTo(node);
    assertThat(level("dev.hearsay.crypto.msp.MspFiles")).isEqualTo(crypto);
    assertThat(level("dev.hearsay.bootstrap.Main")).isEqualTo(others);
  }

  private String level(String logger) {
    Level level = logging.getLogger(logger).getEffectiveLevel();
    return level.toString();
  }

  @Test
  void specificationReplacesTheOneBefore() {
    new FabricLogSpec("gossip,io.grpc,dev.hearsay.other=debug:error").apply(logging);
    assertThat(level("io.grpc")).isEqualTo("DEBUG");
    assertThat(level("dev.hearsay.other")).isEqualTo("DEBUG");

    new FabricLogSpec("info").apply(logging);

    assertThat(level("hearsay.node")).isEqualTo("INFO");
    assertThat(level("dev.hearsay.other")).isEqualTo("INFO");
    assertThat(level("io.grpc")).isEqualTo("WARN");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "debug",
        "io=payload",
        "io.grpc,io.netty=debug",
        "io.grpc.netty.shaded,io.netty.handler=debug"
      })
  void levelsThatAreSetAtRuntimeLogNoMessageContents(String spec) {
    new LogbackLevels(logging).activate(spec);

    assertThat(
            Stream.of(
                "io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler", "io.netty.handler.codec"))
        .allSatisfy(logger -> assertThat(level(logger)).isIn("INFO", "WARN"));
  }

  @Test
  void specificationInForceIsWrittenLikeThatOfFabric() {
    logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
    assertThat(FabricLogSpec.appliedTo(logging)).isEqualTo("warn");

    new FabricLogSpec("ERROR:msp,gossip.=DEBUG:a=payload").apply(logging);

    assertThat(FabricLogSpec.appliedTo(logging))
        .isEqualTo("a=payload:gossip.=debug:msp=debug:error");
  }

  @Test
  void malformedPartsAreNamed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new FabricLogSpec("info:gossip=loud"))
        .withMessage("'gossip=loud' does not specify a valid level, such as info");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new FabricLogSpec("=debug"))
        .withMessage("'=debug' does not specify a valid logger name");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new FabricLogSpec("a=b=debug"))
        .withMessageContaining("'a=b=debug'");
  }

  @Test
  void veryLongNameIsAcceptedAndCreatesNoLoggers() {
    new FabricLogSpec("info").apply(logging);
    int before = logging.getLoggerList().size();

    new FabricLogSpec("a.".repeat(30_000) + "a,gossip.=error:hearsay.node=debug").apply(logging);

    assertThat(logging.getLoggerList()).hasSize(before);
    assertThat(level("hearsay.node")).isEqualTo("DEBUG");
  }

  @Test
  @Tag("slow")
  void specificationsCannotCreateLoggersWithoutBound() {
    for (int i = 0; i < 100; i++) {
      new FabricLogSpec("n" + i + ".a".repeat(100) + "=debug").apply(logging);
    }
    assertThat(logging.getLoggerList()).hasSizeLessThan(5_010);

    new FabricLogSpec("gossip,io.grpc=debug").apply(logging);

    assertThat(level("hearsay.node")).isEqualTo("DEBUG");
    assertThat(level("io.grpc")).isEqualTo("DEBUG");
  }
}
