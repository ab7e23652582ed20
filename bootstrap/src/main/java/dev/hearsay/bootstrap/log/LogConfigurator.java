// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.turbo.DynamicThresholdFilter;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.ContextAwareBase;
import dev.hearsay.platform.Threads;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback, which discovers this class as a service. Each event is written as one line to
 * standard error, because standard output is reserved for command results. By default, a node logs
 * at INFO and above, and everything else logs at WARN and above. The {@value #LEVEL} environment
 * variable sets a single level for all loggers. If it is not set, Fabric's {@value #SPEC} can set
 * the level of each logger. With {@value #FORMAT}{@code =json}, each line is a JSON object. In
 * tests that use Testcontainers, the tests' own loggers also default to INFO.
 *
 * <p>This class does nothing if another configuration exists: a file specified by the {@code
 * logback.configurationFile} system property, a {@code logback.xml} or {@code logback-test.xml} on
 * the class path, or another configurator service. Applications that embed a node therefore keep
 * their own configuration.
 *
 * <p>The configuration is written in Java instead of XML, because parsing XML would slow down
 * startup.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_LOW_PRIORITY)
public final class LogConfigurator extends ContextAwareBase implements Configurator {
  static final String LEVEL = "HEARSAY_LOG_LEVEL";
  static final String SPEC = "FABRIC_LOGGING_SPEC";
  static final String FORMAT = "FABRIC_LOGGING_FORMAT";

  /** By default, nodes log at INFO and above. */
  private static final String DEFAULT_SPEC = "gossip,deliveryClient=info:warn";

  /** The Testcontainers class that forwards a container's log to a test's logger at INFO. */
  private static final String CONTAINER_LOGS =
      "org/testcontainers/containers/output/Slf4jLogConsumer.class";

  private final ClassLoader classPath;
  private final Map<String, String> environment;

  /**
   * Creates a configurator that looks for other configurations in the same places that Logback
   * does.
   */
  public LogConfigurator() {
    this(LoggerContext.class.getClassLoader(), System.getenv());
  }

  /** Creates a configurator that looks for other configurations on {@code classPath}. */
  LogConfigurator(ClassLoader classPath, Map<String, String> environment) {
    this.classPath = classPath;
    this.environment = environment;
  }

  @Override
  public ExecutionStatus configure(LoggerContext logging) {
    if (hasOtherConfiguration()) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    String format = environment.getOrDefault(FORMAT, "").strip();
    boolean json = format.equals("json");
    root.addAppender(
        LineQueue.start(logging, json ? new JsonLineEncoder() : LineQueue.text(logging)));
    if (!setLevels(logging, environment) && classPath.getResource(CONTAINER_LOGS) != null) {
      enableTestLogging(logging);
    }
    if (!json && !format.isEmpty()) {
      warn(logging, FORMAT, "the only other format is 'json'");
    }
    flushAtShutdown();
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private boolean hasOtherConfiguration() {
    return System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null
        || classPath.getResource(ClassicConstants.AUTOCONFIG_FILE) != null
        || classPath.getResource(ClassicConstants.TEST_AUTOCONFIG_FILE) != null;
  }

  private static void enableTestLogging(LoggerContext logging) {
    logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
    for (String library : List.of("dev.hearsay", "io.netty", "org.testcontainers", "tc")) {
      logging.getLogger(library).setLevel(Level.WARN);
    }
    logging.getLogger("dev.hearsay.testkit.containers").setLevel(Level.INFO);
  }

  /** Turns the log off unless {@value #LEVEL} is set, and returns an action that restores it. */
  public static Runnable mute() {
    List<TurboFilter> filters =
        ((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList();
    DynamicThresholdFilter off = new DynamicThresholdFilter();
    off.setKey(LEVEL);
    off.setDefaultThreshold(Level.OFF);
    off.start();
    if (System.getenv(LEVEL) == null) {
      filters.add(off);
    }
    return () -> filters.remove(off);
  }

  /** Sets the log levels, and returns whether an environment variable specified them. */
  static boolean setLevels(LoggerContext logging, Map<String, String> environment) {
    FabricLogSpec.TRANSPORTS.forEach(name -> logging.getLogger(name).setLevel(Level.WARN));
    String level = environment.getOrDefault(LEVEL, "").strip();
    String spec = environment.getOrDefault(SPEC, "");
    boolean set =
        level.isEmpty()
            ? !spec.isBlank() && applyFabricSpec(logging, spec)
            : setLevel(logging, level);
    if (!set) {
      new FabricLogSpec(DEFAULT_SPEC).apply(logging);
    }
    return set;
  }

  private static boolean setLevel(LoggerContext logging, String name) {
    @Nullable Level level = Level.toLevel(name, null);
    if (level == null) {
      warn(logging, LEVEL, "'" + name + "' is not one of ERROR, WARN, INFO, DEBUG, TRACE, or OFF");
      return false;
    }
    logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(level);
    return true;
  }

  private static boolean applyFabricSpec(LoggerContext logging, String spec) {
    try {
      new FabricLogSpec(spec).apply(logging);
      return true;
    } catch (IllegalArgumentException malformed) {
      warn(logging, SPEC, malformed.getMessage());
      return false;
    }
  }

  private static void warn(LoggerContext logging, String variable, @Nullable String reason) {
    logging.getLogger(LogConfigurator.class).warn("{} is ignored: {}", variable, reason);
  }

  private static void flushAtShutdown() {
    try {
      Runtime.getRuntime().addShutdownHook(Threads.unstarted("shutdown", LineQueue::flush));
    } catch (IllegalStateException shuttingDown) {
      // The JVM received a signal during startup and is already shutting down, so anything logged
      // from now on may be lost.
    }
  }
}
