// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.DurationConverter;
import dev.hearsay.cli.support.JsonOption;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.Script;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options of {@code hearsay simulate}. Fields hold the values as the user typed them, and
 * methods provide the values that depend on several options.
 */
final class SimulateOptions {
  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofDays(10);

  /**
   * The default duration for measurements on limited uplinks. It is short, because long idle
   * periods would distort the measurements.
   */
  private static final Duration MEASUREMENT = Duration.ofMinutes(1);

  /** The file extensions of image formats that plots do not support. */
  private static final Pattern OTHER_FORMAT =
      Pattern.compile("(?i).*\\.(png|jpe?g|gif|webp|bmp|tiff?|pdf|e?ps)");

  @Mixin private NetworkOptions network;
  @Mixin private BlockOptions blocks = new BlockOptions();
  @Mixin private FaultOptions faults = new FaultOptions();
  @Mixin private LinkOptions links = new LinkOptions();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "10m",
      description =
          "simulated time; with --uplink, the run lasts longer if its blocks need more time"
              + " (default: ${DEFAULT-VALUE}, or 1m with --uplink and no faults)")
  private Duration duration = Duration.ofMinutes(10);

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "random seed; the same seed reproduces the same run (default: 1)")
  private @Nullable Long seed;

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      description =
          "simulates a range of seeds on all CPUs and lists the ones that fail; without other"
              + " options, each seed generates its own small network with faults of any kind")
  private @Nullable String seeds;

  @Option(
      names = "--large-blocks",
      description =
          "with --seeds, and optionally --commit: uses large blocks for every seed instead of a"
              + " third of them")
  boolean largeBlocks;

  @Option(
      names = "--commit",
      description =
          "makes nodes commit blocks to a ledger with the production code; adds configuration"
              + " updates to the chain and faults to the commit path")
  boolean commit;

  @Option(
      names = "--script",
      paramLabel = "SCRIPT",
      description =
          "replays a browser run from hearsay.html; pass the URL fragment (the part after #), on"
              + " Windows with a space after each &. Can be combined only with --duration,"
              + " --map, --web, and --json")
  private @Nullable String script;

  @Option(
      names = "--plot",
      paramLabel = "FILE.svg",
      description =
          "plots block dissemination and membership over time as SVG; - for standard output")
  private @Nullable String plot;

  @Option(names = "--map", description = "shows which nodes know each other at the end")
  boolean map;

  @Option(
      names = "--web",
      paramLabel = "PORT",
      arity = "0..1",
      fallbackValue = "0",
      description =
          "shows the finished run in the browser and prints the URL; uses any free port unless one"
              + " is given")
  @Nullable Integer web;

  @Mixin private JsonOption json = new JsonOption();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  SimulateOptions(LabHost host) {
    this.network = new NetworkOptions(host);
  }

  /**
   * Validates the options.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the option
   * @throws dev.hearsay.application.base.SetupException with a one-line message if the strategy is
   *     not available
   */
  void check() {
    if (script().isPresent()) {
      UsageCheck.require(
          has(List.of("--script", "--duration", "--map", "--web", "--json")),
          "--script determines the network: use only --duration, --map, --web and --json with it");
      UsageCheck.requirePort("--web", web);
    } else {
      checkScenario();
    }
  }

  private void checkScenario() {

    scenario();
    boolean single = seeds() instanceof SeedSelection.One;
    network.checkLimits();
    blocks.checkLimits();
    UsageCheck.require(
        !largeBlocks || areVaried(),
        "--large-blocks can be combined only with --seeds, --commit and --json; for a custom"
            + " network, use --uplink and --block-size");
    UsageCheck.require(single || plot == null, "--plot shows a single run; use --seed");
    UsageCheck.require(single || !map, "--map shows a single run; use --seed");
    UsageCheck.require(single || web == null, "--web shows a single run; use --seed");
    UsageCheck.requirePort("--web", web);
    if (plot() instanceof OutputTarget.File(var _, Path file)) {
      UsageCheck.require(
          !OTHER_FORMAT.matcher(file.toString()).matches(),
          "--plot %s: plots are written as SVG only; use a name that ends in .svg".formatted(file));
    }
    UsageCheck.require(
        !plot().isSameAs(json()),
        "--plot and --json specify the same destination; one would overwrite the other");
  }

  /**
   * Returns the settings for the network and its faults. The seed in these settings is used only
   * when a single seed is simulated.
   */
  ScenarioSettings scenario() {
    boolean isMeasurement = links.links().areLimited() && faults.faults(commit).count() == 0;
    return new ScenarioSettings(
        seedOrOne(),
        network.size(),
        isMeasurement && !isGiven("--duration") ? MEASUREMENT : duration(),
        faults.faults(commit),
        links.links(),
        blocks.blocks(network.size(), links.links()),
        network.nodes(),
        commit);
  }

  /**
   * Returns the script of actions, if one was given.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the invalid option
   */
  Optional<Script> script() {
    try {
      // A space makes PowerShell quote the argument, which hides each & from cmd.exe.
      return Optional.ofNullable(script).map(text -> text.replace(" ", "")).map(Script::parse);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--script: " + e.getMessage(), e);
    }
  }

  /** Returns the amount of time to simulate. */
  Duration duration() {
    UsageCheck.require(
        duration.compareTo(SHORTEST) >= 0 && duration.compareTo(LONGEST) <= 0,
        "--duration must be between %ss and %sh"
            .formatted(SHORTEST.toSeconds(), LONGEST.toHours()));
    return duration;
  }

  /** Returns the seeds to run. */
  SeedSelection seeds() {
    UsageCheck.require(seed == null || seeds == null, "--seed and --seeds are mutually exclusive");
    return seeds == null ? new SeedSelection.One(seedOrOne()) : SeedSelection.Range.parse(seeds);
  }

  private long seedOrOne() {
    return seed == null ? 1 : seed;
  }

  /**
   * Returns whether each seed in a range generates its own network, as in {@link
   * dev.hearsay.testkit.scenario.RandomScenarios}. This is the case if none of the options on the
   * command line describe the network.
   */
  boolean areVaried() {
    return seeds != null && has(List.of("--seeds", "--large-blocks", "--commit", "--json"));
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /** Returns whether all options on the command line are among the given ones. */
  private boolean has(List<String> only) {
    return spec.commandLine().getParseResult().matchedOptions().stream()
        .allMatch(option -> only.contains(option.longestName()));
  }

  /** Returns the destination of a single run's plot. */
  OutputTarget plot() {
    return OutputTarget.fileOrStandardOutput("--plot", plot);
  }

  /** Returns the destination of the JSON result. */
  OutputTarget json() {
    return json.target();
  }
}
