// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.Heartbeats;
import dev.hearsay.testkit.scenario.RandomScenarios;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class SimulateOptionsTest {

  /** A command that only parses its options. */
  @Command(name = "simulate")
  private static final class Probe {
    @Mixin private SimulateOptions options = new SimulateOptions(new SimulatorHost());
  }

  /** The options that are typed like this, if they are valid. */
  private static SimulateOptions parse(String... words) {
    Probe probe = new Probe();
    CommandLine command = new CommandLine(probe, new CommandFactory(new SimulatorHost()));
    command.parseArgs(words);
    UsageCheck.run(command, probe.options::check);
    return probe.options;
  }

  @Test
  void defaultsAreAHundredNodesWithoutFaults() {
    SimulateOptions options = parse();

    assertThat(options.scenario()).isEqualTo(ScenarioSettings.of(1, 100));
    assertThat(options.seeds()).isEqualTo(new SeedSelection.One(1));
    assertThat(options.areVaried()).isFalse();
    assertThat(options.map).isFalse();
    assertThat(options.web).isNull();
    assertThat(List.of(options.plot(), options.json())).containsOnly(new OutputTarget.Nowhere());
  }

  @ParameterizedTest
  @CsvSource({
    "--faults full-disk, FULL_DISK needs --commit",
    "--commit --faults ca-change, CA_CHANGE cannot be combined with --commit"
  })
  void optionsThatDoNotFitTheCommitModeAreRejected(String words, String message) {
    assertThatThrownBy(() -> parse(words.split(" ", -1)))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(message);
  }

  static Stream<ScenarioSettings> scenarios() {
    ScenarioSettings usual = ScenarioSettings.of(42, 10);
    return Stream.of(
        usual,
        usual.withFaults(Faults.any(3)).withSize(new Size(12, 3, 1, 2)),
        usual.withFaults(new Faults(List.of(FaultKind.PARTITION, FaultKind.DROP), 7)),
        usual.withFaults(new Faults(List.of(FaultKind.PAUSE), 2, true)),
        usual.withCommits(new Faults(List.copyOf(ScenarioSettings.faultKinds(true)), 3)),
        usual.withCommits(new Faults(List.of(FaultKind.FULL_DISK), 2)),
        usual.withCommits(Faults.NONE).withLinks(usual.links().withUplink(20_000)),
        usual.withBlocks(new Blocks(200, 10, 5, 100)),
        usual.withBlocks(new Blocks(20, 40_000, 1, 0, 0, 0, /* isCompressible= */ true)),
        usual.withDuration(Duration.ofMillis(90_500)),
        usual.withSize(new Size(2, 1, 0, 0, 1)).withLinks(usual.links().withUplink(20_000)),
        usual
            .withLinks(usual.links().withUplink(1_050))
            .withBlocks(new Blocks(20, 2_000_000, 1, 0, 30, 150)),
        usual
            .withLinks(new Links(Duration.ofNanos(1_500), Duration.ofMillis(1), 5))
            .withBlocks(new Blocks(0, 0)),
        usual
            .withLinks(new Links(Duration.ZERO, Duration.ofSeconds(1), 1_000))
            .withNodes(new Nodes("flood", 2, true)),
        usual.withNodes(
            new Nodes(
                PushSettings.defaults().strategyProvider(),
                3,
                false,
                new Heartbeats(Duration.ofSeconds(2), Duration.ofMillis(7_500)))));
  }

  static Stream<ScenarioSettings> randomScenarios() {
    return LongStream.rangeClosed(1, 10).mapToObj(RandomScenarios::withLargeBlocks);
  }

  @ParameterizedTest
  @MethodSource({"scenarios", "randomScenarios"})
  void commandOfAScenarioIsParsedToThatScenario(ScenarioSettings scenario) {
    List<String> words = List.of(scenario.command().split(" ", -1));
    assertThat(words).startsWith("hearsay", "simulate");

    assertThat(parse(words.subList(2, words.size()).toArray(String[]::new)).scenario())
        .isEqualTo(scenario);
  }

  @ParameterizedTest
  @CsvSource({"1500, 1500", "100KB, 100000", "2MB, 2000000", "0.5mb, 500000", "2MiB, 2097152"})
  void blockSizeMayHaveAUnit(String size, int bytes) {
    assertThat(parse("--block-size", size).scenario().blocks().bytes()).isEqualTo(bytes);
  }

  @ParameterizedTest
  @CsvSource({
    "--uplink 20, PT1M",
    "--uplink 20 --duration 10m, PT10M",
    "--uplink 20 --faults all, PT10M"
  })
  void measurementOnLimitedUplinksIsShortByDefault(String words, Duration duration) {
    assertThat(parse(words.split(" ", -1)).scenario().duration()).isEqualTo(duration);
  }

  @Test
  void faultNamesIgnoreCaseAndHyphens() {
    assertThat(parse("--faults", "one-way,Drop", "--fault-count", "1").scenario().faults())
        .isEqualTo(new Faults(List.of(FaultKind.ONE_WAY, FaultKind.DROP), 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --seed 1                                                   | PT5S | PT25S
          --faster 5                                                 | PT1S | PT5S
          --alive-time-interval 2s                                   | PT2S | PT10S
          --alive-time-interval 2s --faster 5                        | PT2S | PT10S
          --alive-expiration-timeout 8s                              | PT5S | PT8S
          --alive-time-interval 2s --alive-expiration-timeout 8s     | PT2S | PT8S
          """)
  void timeoutOfHeartbeatsFollowsTheirInterval(String words, Duration interval, Duration timeout) {
    assertThat(parse(words.split(" ", -1)).scenario().nodes().heartbeats())
        .isEqualTo(new Heartbeats(interval, timeout));
  }

  @Test
  void rangeOfSeedsIncludesItsEnd() {
    assertThat(parse("--seeds", "5..7").seeds()).isEqualTo(new SeedSelection.Range(5, 7));
    assertThat(new SeedSelection.Range(5, 7).count()).isEqualTo(3);
  }

  @Test
  void seedsDetermineNetworksUnlessOptionsAreGiven() {
    assertThat(parse("--seeds", "1..2", "--json", "-").areVaried()).isTrue();
    assertThat(parse("--seeds", "1..2", "--large-blocks").areVaried()).isTrue();
    assertThat(parse("--seeds", "1..2", "--commit", "--large-blocks").areVaried()).isTrue();
    assertThat(parse("--seeds", "1..2", "--nodes", "100").areVaried()).isFalse();
    assertThat(parse("--seed", "1").areVaried()).isFalse();
  }

  @Test
  void parsesOutputTargets() {
    SimulateOptions options = parse("--plot", "run.svg", "--map", "--json", "-");

    assertThat(options.plot()).isEqualTo(new OutputTarget.File("--plot", Path.of("run.svg")));
    assertThat(options.map).isTrue();
    assertThat(options.json()).isEqualTo(new OutputTarget.StandardOutput());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --nodes 3 --orgs 2                   | each organization needs at least two nodes
          --nodes 5000                         | --nodes 5000 is more than 2000
          --orgs 0                             | --orgs 0
          --duration 0s                        | --duration must be between 1s
          --seed 1 --seeds 1..2                | --seed and --seeds are mutually exclusive
          --seeds 3..2                         | --seeds 3..2 is not a range
          --seeds many                         | --seeds many is not a range such as 1..200
          --seeds 1..9999999                   | not a range of 1 to 1000000 seeds
          --seeds 1..2 --map                   | --map shows a single run
          --seeds 1..2 --plot a.svg            | --plot shows a single run
          --large-blocks                       | --large-blocks can be combined only with --seeds, --commit and --json
          --faults DROPP                       | did you mean DROP?
          --faults DROP,,CRASH                 | unknown fault ''
          --faults all --fault-count 1001      | --fault-count 1001 must be between 0 and 1000
          --loss 101%                          | --loss 101% is not a percentage
          --loss 5                             | --loss 5 is not a percentage such as 5%
          --latency 80ms..20ms                 | --latency 80ms..20ms is not a range
          --latency 1ms..2ms..3ms              | is not a range such as 20ms..80ms
          --latency fast                       | --latency fast
          --blocks -1                          | --blocks -1
          --blocks 1000000                     | --blocks 1000000 is more than 100000
          --blocks 10000 --block-size 1000000  | more than 256 MiB in total
          --block-size 2GB                     | '''2GB'' is not a size such as 1024, 100KB, 2MB'
          --block-size 1.5                     | '''1.5'' is not a whole number of bytes'
          --block-size 3000MB                  | '''3000MB'' is not a whole number of bytes below 2 GiB'
          --uplink 0                           | --uplink 0 is not a number of Mbit/s from 0.1
          --uplink 20Mbit                      | --uplink 20Mbit is not a number of Mbit/s
          --load 50%                           | --load is a percentage of the uplink; specify one
          --uplink 20 --load 0.8               | --load 0.8 is not a whole percentage from 1% to 1000%
          --small-blocks 101%                  | --small-blocks 101% is not a whole percentage
          --late 50                            | --late 50 must be between 0 and 49
          --late 49 --publishers 2             | --publishers 2 must be between 1 and 1
          --publishers 0                       | --publishers 0 must be between 1 and 50
          --publishers 51                      | --publishers 51 must be between 1 and 50
          --warmup-blocks 51                   | --warmup-blocks 51 must be between 0 and 50
          --invisible 50                       | --invisible 50 must be between 0 and 49
          --insiders 51                        | --insiders 51 must be between 0 and 50
          --faster 11                          | --faster 11 must be between 1 and 10
          --alive-time-interval 99ms           | --alive-time-interval must be between 100ms and 10m
          --alive-time-interval often          | '''often'' is not a duration such as 90s'
          --alive-expiration-timeout 11m       | --alive-expiration-timeout must be between 100ms and 10m
          --alive-expiration-timeout 5s        | 5 s must be longer than the heartbeat interval, 5 s
          """)
  void invalidOptionsAreReported(String words, String message) {
    assertThatThrownBy(() -> parse(Arrays.stream(words.split(" ", -1)).toArray(String[]::new)))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(message);
  }

  @Test
  void transactionsRoundTheBlockSizeUp() {
    assertThat(parse("--transactions", "--block-size", "40KB").scenario().blocks().bytes())
        .isEqualTo(42_970);
  }
}
