// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.jr.ob.JSON;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.testcontainers.containers.output.Slf4jLogConsumer;

final class LogConfiguratorTest {

  @Test
  void logbackFindsTheConfigurator() {
    Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

    assertThat(root.getAppender("async")).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"logback.xml", "logback-test.xml"})
  void programThatEmbedsANodeKeepsItsOwnConfiguration(String name, @TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve(name), "<configuration/>");
    LoggerContext logging = context();

    try (URLClassLoader classPath = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      assertThat(new LogConfigurator(classPath, Map.of()).configure(logging))
          .isEqualTo(Configurator.ExecutionStatus.INVOKE_NEXT_IF_ANY);
    }

    Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    assertThat(root.iteratorForAppenders()).isExhausted();
    assertThat(root.getLevel()).isEqualTo(Level.DEBUG);
  }

  @Test
  void loggersOfTestsWithContainersBeginAtInfo() throws IOException {
    try (URLClassLoader empty = new URLClassLoader(new URL[0], null)) {
      assertThat(levelOfATest(empty)).isEqualTo(Level.WARN);
    }
    assertThat(levelOfATest(Slf4jLogConsumer.class.getClassLoader())).isEqualTo(Level.INFO);
  }

  private static Level levelOfATest(ClassLoader classPath) {
    LoggerContext logging = context();
    new LogConfigurator(classPath, Map.of()).configure(logging);
    Level level = logging.getLogger("com.example.ApplicationTest").getEffectiveLevel();
    logging.stop();
    return level;
  }

  @Test
  void everyEventIsOneLineWithDateAndZoneOnStandardError() {
    String written = written(logger -> logger.warn("a peer says\n{}\u001b[2J", "forged line"));

    assertThat(written)
        .matches(
            "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}(Z|[+-]\\d\\d:\\d\\d)"
                + " WARN  hearsay.node - a peer says forged line \\[2J\\R");
  }

  @Test
  void eventsCanBeWrittenAsFabricsPeersWriteJson() throws IOException {
    String written =
        written(
            Map.of("FABRIC_LOGGING_FORMAT", "json"),
            logger -> logger.warn("\u00fcber\n\"{}\u009b", "x", new IOException("a\u001bb")));

    assertThat(written).hasLineCount(1).matches("\\{\"level\":\"warn\",\"ts\":\\d+\\.\\d{6},.*}\n");
    assertThat(JSON.std.mapFrom(written))
        .containsEntry("name", "hearsay.node")
        .containsEntry("msg", "\u00fcber \"x ")
        .hasEntrySatisfying(
            "stacktrace",
            trace ->
                assertThat(String.valueOf(trace))
                    .startsWith("java.io.IOException: a b" + System.lineSeparator() + "\tat "));
  }

  @Test
  void anotherFormatIsNamedAndNotUsed() {
    assertThat(written(Map.of("FABRIC_LOGGING_FORMAT", "%{message}"), logger -> {}))
        .endsWith(
            "FABRIC_LOGGING_FORMAT is ignored: the only other format is 'json'"
                + System.lineSeparator());
  }

  @Test
  void stackTraceHasNoControlCharactersButLineBreaks() {
    String written =
        written(logger -> logger.error("failed", new IllegalStateException("a\u001b[2Jb\u009bc")));

    assertThat(written)
        .contains(" hearsay.node - failed" + System.lineSeparator())
        .contains("java.lang.IllegalStateException: a [2Jb c" + System.lineSeparator())
        .contains("\tat " + getClass().getName());
  }

  /** What is on standard error after something was logged and the log was flushed. */
  private static String written(Consumer<Logger> logged) {
    return written(Map.of(), logged);
  }

  private static String written(Map<String, String> environment, Consumer<Logger> logged) {
    PrintStream before = System.err;
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
    try {
      LoggerContext logging = context();
      new LogConfigurator(LogConfiguratorTest.class.getClassLoader(), environment)
          .configure(logging);
      logged.accept(logging.getLogger("hearsay.node"));
      // By default, stopping waits only one second for the line.
      ((LineQueue) logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getAppender("async"))
          .setMaxFlushTime(0);
      logging.stop();
    } finally {
      System.setErr(before);
    }
    return written.toString(StandardCharsets.UTF_8);
  }

  private static LoggerContext context() {
    LoggerContext logging = new LoggerContext();
    logging.setMDCAdapter(new LogbackMDCAdapter());
    logging.start();
    return logging;
  }

  @Test
  void nodesSayMoreThanOthersUnlessALevelIsSet() {
    assertThat(levels(Map.of())).containsExactly(Level.INFO, Level.WARN);
    assertThat(levels(Map.of("HEARSAY_LOG_LEVEL", "debug")))
        .containsExactly(Level.DEBUG, Level.DEBUG);
    assertThat(levels(Map.of("HEARSAY_LOG_LEVEL", "WARN"))).containsExactly(Level.WARN, Level.WARN);
  }

  private static List<Level> levels(Map<String, String> environment) {
    LoggerContext logging = new LoggerContext();
    LogConfigurator.setLevels(logging, environment);
    return levels(logging);
  }

  private static List<Level> levels(LoggerContext logging) {
    return Stream.of("hearsay.node", "another")
        .map(name -> logging.getLogger(name).getEffectiveLevel())
        .toList();
  }

  @Test
  void specificationOfFabricCountsUnlessALevelIsSet() {
    LoggerContext logging = new LoggerContext();
    Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

    LogConfigurator.setLevels(logging, Map.of("FABRIC_LOGGING_SPEC", "info"));
    assertThat(root.getLevel()).isEqualTo(Level.INFO);
    assertThat(logging.getLogger("io.grpc").getLevel()).isEqualTo(Level.WARN);

    LogConfigurator.setLevels(
        logging, Map.of("FABRIC_LOGGING_SPEC", "info", "HEARSAY_LOG_LEVEL", "error"));
    assertThat(root.getLevel()).isEqualTo(Level.ERROR);
  }

  @ParameterizedTest
  @CsvSource({
    "FABRIC_LOGGING_SPEC, gossip=loud, '''gossip=loud'' does not specify a valid level, such as"
        + " info'",
    "HEARSAY_LOG_LEVEL, loud, '''loud'' is not one of ERROR, WARN, INFO, DEBUG, TRACE, or OFF'"
  })
  void malformedVariableIsAWarning(String variable, String value, String reason) {
    LoggerContext logging = context();
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(lines);

    LogConfigurator.setLevels(logging, Map.of(variable, value));

    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(variable + " is ignored: " + reason);
    assertThat(levels(logging)).containsExactly(Level.INFO, Level.WARN);
  }
}
