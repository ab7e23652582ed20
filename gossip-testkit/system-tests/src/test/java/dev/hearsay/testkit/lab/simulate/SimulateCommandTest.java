// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.ChildProcess;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class SimulateCommandTest {
  private static final List<String> SMALL =
      List.of("simulate", "--nodes", "6", "--duration", "2m", "--faster", "4", "--blocks", "5");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path folder;

  @Test
  void commitModeReportsWhatWasCommitted() {
    assertThat(simulate("--commit")).isZero();

    assertThat(out.toString())
        .contains("commits, with configuration updates", "COMMITTED", "--commit");
  }

  @Test
  void writesAllJsonFields() throws IOException {
    assertThat(simulate("--seed", "7", "--faults", "crash", "--json", "-")).isZero();

    assertThat(result())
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
  @Tag("slow")
  void printedCommandReproducesTheRun() throws IOException {
    simulate("--seed", "3", "--faults", "all", "--loss", "0.5%", "--json", "-");
    Map<String, Object> first = result();
    List<String> again = List.of(String.valueOf(first.get("command")).split(" ", -1));

    run(with(again.subList(1, again.size()), "--json", "-"));

    assertThat(result()).containsEntry("traceHash", first.get("traceHash"));
    assertThat(err.toString()).contains("repeat with: " + first.get("command"));
  }

  @Test
  void scriptOfThePageIsRepeated() throws IOException {
    String script = "seed=7&3s=publish:org1-peer3&3.5s=stop:org1-peer1";

    List<String> repeat = List.of("simulate", "--script", script, "--duration", "4s", "--map");
    assertThat(run(with(repeat, "--json", "-"))).isZero();

    InteractiveNetwork page = new InteractiveNetwork(Script.parse(script), new ProtobufCodec());
    page.start();
    page.run(Duration.ofSeconds(4));
    assertThat(result())
        .containsEntry("script", script)
        .containsEntry("simulatedSeconds", 4.0)
        .containsEntry("traceHash", page.simulation().traceHash())
        .hasEntrySatisfying(
            "heights", heights -> assertThat(heights.toString()).contains("org1-peer3=2"));
    assertThat(err.toString()).contains("publish org1-peer3", "final membership");
  }

  @Test
  @Tag("slow")
  void sameSeedGivesTheSameTraceInAnotherProcess() throws Exception {
    simulate("--seed", "5", "--faults", "all", "--json", "-");

    Map<String, Object> other = inAnotherProcess("--seed", "5", "--faults", "all", "--json", "-");

    assertThat(other).containsEntry("traceHash", result().get("traceHash"));
  }

  private static Map<String, Object> inAnotherProcess(String... more) throws IOException {
    return JSON.std.mapFrom(
        ChildProcess.hearsay().arguments(with(SMALL, more)).separateErrors().run().out());
  }

  @Test
  void writesPlotAndMembershipMatrix() throws IOException {
    Path plot = folder.resolve("run.svg");

    assertThat(simulate("--plot", plot.toString(), "--map")).isZero();

    assertThat(Files.readString(plot)).startsWith("<svg").contains("6 nodes of 2 organizations");
    assertThat(out.toString()).contains("rows see columns").contains("org1-peer0  \\");
  }

  @Test
  void plotCanBeAllOfStandardOutput() {
    assertThat(simulate("--plot", "-")).isZero();

    assertThat(out.toString()).startsWith("<svg").endsWith("</svg>" + System.lineSeparator());
    assertThat(err.toString()).contains("repeat with: ");
  }

  @Test
  @Tag("slow")
  void summarizesManySeeds() throws IOException {
    assertThat(simulate("--seeds", "1..5", "--json", "-")).isZero();

    assertThat(result())
        .containsEntry("seeds", 5)
        .containsEntry("failed", List.of())
        .containsKeys("wallSeconds", "faultsInjected");
    assertThat(err.toString()).contains("5 seeds, 0 failed");
  }

  @Test
  @Tag("slow")
  void seedsWithoutOptionsDetermineTheirNetworks() {
    assertThat(run(List.of("simulate", "--seeds", "1..2"))).isZero();

    assertThat(out.toString())
        .startsWith("seeds 1 to 2, each with its own small network")
        .contains("2 seeds, 0 failed")
        .contains("  faults");
  }

  @Test
  void failedSeedIsReportedWithItsCommand() throws IOException {
    assertThat(simulate("--seeds", "8..9", "--loss", "100%", "--json", "-")).isEqualTo(1);

    assertThat(result()).containsEntry("seeds", 2).containsEntry("failed", List.of(8, 9));
    assertThat(err.toString())
        .contains("seed 8 failed: 'membership converges'")
        .containsPattern("hearsay simulate --nodes 6 .* --seed 8 .*--loss 100%");
  }

  @Test
  void violationIsReportedAndExitsWithOne() {
    assertThat(simulate("--loss", "100%")).isEqualTo(1);

    assertThat(out.toString())
        .contains("the network never formed")
        .contains("seed 1 violates 'membership converges'")
        .contains("did not know each other within");
  }

  @Test
  void wrongOptionsAreReportedInOneLineBeforeTheRun() {
    assertThat(errorOf("--faults", "FLOOD")).contains("--faults");
    assertThat(errorOf("--plot", folder.resolve("absent/a.svg").toString())).contains("--plot");
    assertThat(errorOf("--json", folder.resolve("absent/a.json").toString())).contains("--json");
    assertThat(errorOf("--nodes", "some")).contains("--nodes");
    assertThat(errorOf("--script", "seed=1")).contains("--script determines the network");
    assertThat(errorOf("--plot", "run.png")).contains("--plot run.png: plots are written as SVG");
    assertThat(errorOf("--plot", "a.svg", "--json", "./a.svg"))
        .contains("specify the same destination");
    assertThat(errorOf("--plot", "-", "--json", "-")).contains("specify the same destination");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void tooShortDurationForFaultsIsWrongUsage() {
    assertThat(errorOf("--duration", "20s", "--faults", "all"))
        .contains("--duration is too short")
        .contains("seconds are left for 3 faults");
    assertThat(errorOf("--duration", "20s", "--faults", "all", "--seeds", "1..2"))
        .contains("--duration is too short");
  }

  private String errorOf(String... more) {
    err.getBuffer().setLength(0);
    assertThat(simulate(more)).isEqualTo(2);
    assertThat(err.toString().lines().toList()).singleElement().asString().startsWith("hearsay: ");
    return err.toString();
  }

  private Map<String, Object> result() throws IOException {
    Map<String, Object> result = JSON.std.mapFrom(out.toString());
    out.getBuffer().setLength(0);
    return result;
  }

  private int simulate(String... more) {
    return run(with(SMALL, more));
  }

  private int run(List<String> words) {
    return Main.run(
        words.toArray(String[]::new), new PrintWriter(out, true), new PrintWriter(err, true));
  }

  /** Adds options; those that are given again replace the earlier ones. */
  private static List<String> with(List<String> words, String... more) {
    List<String> all = new ArrayList<>(words);
    for (String word : more) {
      int place = word.startsWith("--") ? all.indexOf(word) : -1;
      if (place >= 0) {
        all.subList(place, place + 2).clear();
      }
    }
    all.addAll(List.of(more));
    return all;
  }
}
