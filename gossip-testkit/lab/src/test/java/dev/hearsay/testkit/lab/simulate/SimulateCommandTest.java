// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class SimulateCommandTest {
  private final SimulateCli simulate =
      new SimulateCli("--nodes=6 --duration=2m --faster=4 --blocks=5");

  @TempDir private Path folder;

  @Test
  void commitModeReportsWhatWasCommitted() {
    assertThat(simulate.run("--commit").expectSuccess())
        .contains("commits, with configuration updates", "COMMITTED", "--commit");
  }

  @Test
  void writesAllJsonFields() throws IOException {
    assertThat(result("--seed", "7", "--faults", "crash"))
        .containsEntry("seed", 7)
        .containsEntry("nodes", 6)
        .containsEntry("simulatedSeconds", 120.0)
        .containsEntry("violations", List.of())
        .containsEntry("falseDeaths", 0)
        .containsEntry("peersPerNode", 5.0)
        .containsEntry("faultsInjected", Map.of("CRASH", 3))
        .containsKeys(
            "wallSeconds",
            "cpuSeconds",
            "events",
            "traceHash",
            "membershipMillis",
            "latencyMillis",
            "lastNodeMillis",
            "copiesPerBlock",
            "bytesSent",
            "rejections");
  }

  @Test
  void printedCommandReproducesTheRun() throws IOException {
    Map<String, Object> first = result("--seed", "3", "--faults", "all", "--loss", "0.5%");
    String command = String.valueOf(first.get("command"));

    CommandResult again = new SimulateCli(command.split(" simulate ", 2)[1]).run("--json", "-");

    assertThat(json(again)).containsEntry("traceHash", first.get("traceHash"));
    assertThat(again.err()).contains("repeat with: " + command);
  }

  @Test
  void scriptOfThePageIsRepeated() throws IOException {
    String script = "seed=7&3s=publish:org1-peer3&3.5s=stop:org1-peer1";

    CommandResult run =
        SimulateCli.execute("--script", script, "--duration", "4s", "--map", "--json", "-");

    InteractiveNetwork page = new InteractiveNetwork(Script.parse(script), new ProtobufCodec());
    page.start();
    page.run(Duration.ofSeconds(4));
    assertThat(run.exitCode()).isZero();
    assertThat(json(run))
        .containsEntry("script", script)
        .containsEntry("simulatedSeconds", 4.0)
        .containsEntry("traceHash", page.simulation().traceHash())
        .hasEntrySatisfying(
            "heights", heights -> assertThat(heights.toString()).contains("org1-peer3=2"));
    assertThat(run.err()).contains("publish org1-peer3", "final membership");
  }

  @Test
  void sameSeedGivesTheSameTraceInAnotherProcess() throws Exception {
    String[] arguments = simulate.with("--seed", "5", "--faults", "all", "--json", "-");

    CommandResult other =
        ChildProcess.jvm(SimulateCli.class).arguments(arguments).separateErrors().run();

    assertThat(json(other))
        .containsEntry("traceHash", json(SimulateCli.execute(arguments)).get("traceHash"));
  }

  @Test
  @Tag("smoke")
  void writesPlotAndMembershipMatrix() throws IOException {
    Path plot = folder.resolve("run.svg");

    CommandResult run = simulate.run("--plot", plot.toString(), "--map", "--duration", "30s");

    assertThat(run.exitCode()).isZero();
    assertThat(Files.readString(plot)).startsWith("<svg").contains("6 nodes of 2 organizations");
    assertThat(run.out()).contains("rows see columns").contains("org1-peer0  \\");
  }

  @Test
  void plotCanBeAllOfStandardOutput() {
    CommandResult run = simulate.run("--plot", "-", "--duration", "30s");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).startsWith("<svg").endsWith("</svg>" + System.lineSeparator());
    assertThat(run.err()).contains("repeat with: ");
  }

  @Test
  void summarizesManySeeds() throws IOException {
    CommandResult run = simulate.run("--seeds", "1..5", "--duration", "30s", "--json", "-");

    assertThat(run.exitCode()).isZero();
    assertThat(json(run))
        .containsEntry("seeds", 5)
        .containsEntry("failed", List.of())
        .containsKeys("wallSeconds", "faultsInjected");
    assertThat(run.err()).contains("5 seeds, 0 failed");
  }

  @Test
  void seedsWithoutOptionsDetermineTheirNetworks() {
    assertThat(SimulateCli.execute("--seeds", "1..2").expectSuccess())
        .startsWith("seeds 1 to 2, each with its own small network")
        .contains("2 seeds, 0 failed")
        .contains("  faults");
  }

  @Test
  void failedSeedIsReportedWithItsCommand() throws IOException {
    CommandResult run = simulate.run("--seeds", "8..9", "--loss", "100%", "--json", "-");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(json(run)).containsEntry("seeds", 2).containsEntry("failed", List.of(8, 9));
    assertThat(run.err())
        .contains("seed 8 failed: 'membership converges'")
        .containsPattern("hearsay simulate --nodes 6 .* --seed 8 .*--loss 100%");
  }

  @Test
  void violationIsReportedAndExitsWithOne() {
    CommandResult run = simulate.run("--loss", "100%");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("the network never formed")
        .contains("seed 1 violates 'membership converges'")
        .contains("did not know each other within")
        .doesNotContainPattern("PT\\d");
  }

  @Test
  void deathsThatLossCausesAreCountedButAreNoViolation() {
    CommandResult run =
        new SimulateCli("--nodes=6 --orgs=1 --duration=2m --blocks=0 --loss=30%")
            .run("--alive-time-interval=2s", "--alive-expiration-timeout=3s");

    assertThat(run.out())
        .containsPattern("deaths +[1-9]\\d* false, which is not a violation")
        .doesNotContain("no node is declared dead");
  }

  @Test
  void deathOfAPausedNodeIsNotFalseOnLossyLinks() {
    assertThat(simulate.run("--loss=0.1%", "--faults=PAUSE").expectSuccess())
        .containsPattern("deaths +0 false");
  }

  @Test
  void wrongOptionsAreReportedInOneLineBeforeTheRun() {
    assertThat(usageError("--faults", "FLOOD")).contains("--faults");
    assertThat(usageError("--plot", folder.resolve("absent/a.svg").toString())).contains("--plot");
    assertThat(usageError("--json", folder.resolve("absent/a.json").toString())).contains("--json");
    assertThat(usageError("--nodes", "some")).contains("--nodes");
    assertThat(usageError("--script", "seed=1")).contains("--script determines the network");
    assertThat(usageError("--plot", "run.png"))
        .contains("--plot run.png: plots are written as SVG");
    assertThat(usageError("--plot", "a.svg", "--json", "./a.svg"))
        .contains("specify the same destination");
    assertThat(usageError("--plot", "-", "--json", "-")).contains("specify the same destination");
  }

  @Test
  void tooShortDurationForFaultsIsWrongUsage() {
    assertThat(errorOf(simulate.run("--duration", "20s", "--faults", "all")))
        .contains("--duration is too short")
        .contains("seconds are left for 3 faults");
    assertThat(errorOf(simulate.run("--duration", "20s", "--faults", "all", "--seeds", "1..2")))
        .contains("--duration is too short");
  }

  /** Runs the command, which must succeed, and returns its JSON result. */
  private Map<String, Object> result(String... options) throws IOException {
    String[] all = Stream.concat(Stream.of(options), Stream.of("--json=-")).toArray(String[]::new);
    return JSON.std.mapFrom(simulate.run(all).expectSuccess());
  }

  /** Runs the command, which must fail before it starts, and returns its one-line error. */
  private String usageError(String... options) {
    CommandResult run = simulate.run(options);
    assertThat(run.out()).isEmpty();
    return errorOf(run);
  }

  private static String errorOf(CommandResult run) {
    assertThat(run.exitCode()).as(run.text()).isEqualTo(2);
    assertThat(run.err()).startsWith("hearsay: ").hasLineCount(1);
    return run.err();
  }

  private static Map<String, Object> json(CommandResult run) throws IOException {
    return JSON.std.mapFrom(run.out());
  }
}
