// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A logging specification in the format of Fabric's {@code FABRIC_LOGGING_SPEC} environment
 * variable. For example, {@code gossip.comm,msp=debug:warn} sets the level of two loggers and a
 * default level for all others.
 *
 * <p>The names can refer to Fabric loggers or Logback loggers. A Hearsay logger that corresponds to
 * several Fabric loggers uses the most verbose of their levels.
 */
final class FabricLogSpec {
  private static final Pattern NAME = Pattern.compile("[\\w#-]++(?:\\.[\\w#-]++)*+\\.?");

  /** No logger has a name longer than this, so a longer name is accepted but has no effect. */
  private static final int MAX_NAME_LENGTH = 255;

  /**
   * The maximum number of loggers. Logback creates a logger for each segment of a name and never
   * discards a logger.
   */
  private static final int MAX_LOGGERS = 5_000;

  /**
   * The loggers of the network libraries, which log the contents of messages below INFO. They stay
   * at WARN unless they are configured by name.
   */
  static final List<String> TRANSPORTS = List.of("io.grpc", "io.netty");

  /** The key under which the applied specification is stored in the logger context. */
  private static final String APPLIED = FabricLogSpec.class.getName();

  /** Maps each Hearsay logger to the corresponding Fabric loggers. */
  private static final Map<String, List<String>> LOGGERS =
      Map.of(
          "hearsay.node",
          List.of(
              "gossip.channel",
              "gossip.comm",
              "gossip.discovery",
              "gossip.election",
              "gossip.gossip",
              "gossip.privdata",
              "gossip.pull",
              "gossip.service",
              "gossip.state"),
          "dev.hearsay.peer.delivery",
          List.of("deliveryClient", "peer.blocksprovider", "peer.orderers"),
          "dev.hearsay.crypto",
          List.of("msp", "msp.identity", "bccsp"),
          "dev.hearsay.grpc",
          List.of("comm", "comm.grpc.server", "comm.tls", "core.comm"));

  private final Map<String, Level> levels = new LinkedHashMap<>();
  private Level defaultLevel = Level.INFO;

  /**
   * Parses a specification.
   *
   * @throws IllegalArgumentException if part of the specification is malformed; the message
   *     identifies that part
   */
  FabricLogSpec(String text) {
    for (String part : text.strip().split(":", -1)) {
      int equals = part.indexOf('=');
      Level level = level(part.substring(equals + 1), part);
      if (equals < 0) {
        defaultLevel = level;
      } else {
        for (String name : part.substring(0, equals).split(",", -1)) {
          if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                "'" + part + "' does not specify a valid logger name");
          }
          levels.put(name, level);
        }
      }
    }
  }

  private static Level level(String name, String part) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "payload" -> Level.TRACE;
      case "debug" -> Level.DEBUG;
      case "info", "notice", "" -> Level.INFO;
      case "warning", "warn" -> Level.WARN;
      case "error", "critical", "dpanic", "panic", "fatal" -> Level.ERROR;
      default ->
          throw new IllegalArgumentException(
              "'" + part + "' does not specify a valid level, such as info");
    };
  }

  /** Raises the network libraries' levels to INFO, and returns whether any level was lower. */
  boolean hideMessageContents() {
    List<String> verbose =
        levels.entrySet().stream()
            .filter(entry ->
                TRANSPORTS.stream().anyMatch(entry.getKey()::startsWith)
                    && !entry.getValue().isGreaterOrEqual(Level.INFO))
            .map(Map.Entry::getKey)
            .toList();
    verbose.forEach(name -> levels.put(name, Level.INFO));
    return !verbose.isEmpty();
  }

  /** Sets the levels of all loggers, including those that the specification does not mention. */
  void apply(LoggerContext logging) {
    Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.setLevel(defaultLevel);
    logging.getLoggerList().stream()
        .filter(logger -> logger != root)
        .forEach(logger -> logger.setLevel(null));
    TRANSPORTS.forEach(name -> logging.getLogger(name).setLevel(Level.WARN));
    LOGGERS.forEach((own, fabrics) ->
        logging.getLogger(own).setLevel(mostVerbose(fabrics.stream().map(this::levelOf).toList())));
    applyNamedLevels(logging);
    logging.putObject(APPLIED, this);
  }

  private void applyNamedLevels(LoggerContext logging) {
    int room = MAX_LOGGERS - logging.getLoggerList().size();
    int skipped = 0;
    for (Map.Entry<String, Level> entry : levels.entrySet()) {
      String name = entry.getKey();
      if (name.endsWith(".") || name.length() > MAX_NAME_LENGTH) {
        continue;
      }
      int created = logging.exists(name) == null ? name.split("\\.", -1).length : 0;
      if (created == 0 || created <= room) {
        room -= created;
        logging.getLogger(name).setLevel(entry.getValue());
      } else {
        skipped++;
      }
    }
    if (skipped > 0) {
      logging
          .getLogger(FabricLogSpec.class)
          .warn(
              "{} unknown logger names are ignored: the limit is {} loggers", skipped, MAX_LOGGERS);
    }
  }

  /**
   * Returns the most recently applied specification, or the root logger's level if none has been
   * applied.
   */
  static String appliedTo(LoggerContext logging) {
    return logging.getObject(APPLIED) instanceof FabricLogSpec spec
        ? spec.toString()
        : name(logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getLevel());
  }

  /** Returns the specification in Fabric's normal form: sorted, with the default level last. */
  @Override
  public String toString() {
    return Stream.concat(
            new TreeMap<>(levels)
                .entrySet().stream().map(entry -> entry.getKey() + "=" + name(entry.getValue())),
            Stream.of(name(defaultLevel)))
        .collect(Collectors.joining(":"));
  }

  private static String name(Level level) {
    return level.equals(Level.TRACE) ? "payload" : level.toString().toLowerCase(Locale.ROOT);
  }

  private static Level mostVerbose(Collection<Level> levels) {
    return levels.stream().min(Comparator.comparingInt(Level::toInt)).orElseThrow();
  }

  /** Returns the level of a logger. A name with a trailing dot matches only that exact logger. */
  private Level levelOf(String logger) {
    Optional<Level> exact = Optional.ofNullable(levels.get(logger + "."));
    return exact.orElseGet(() -> inherited(logger));
  }

  private Level inherited(String logger) {
    Level level = levels.get(logger);
    if (level != null) {
      return level;
    }
    int dot = logger.lastIndexOf('.');
    return dot < 0 ? defaultLevel : inherited(logger.substring(0, dot));
  }
}
