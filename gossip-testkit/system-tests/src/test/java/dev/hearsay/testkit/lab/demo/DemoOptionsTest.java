// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.cli.support.OneLineErrors;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

class DemoOptionsTest {
  private final StringWriter err = new StringWriter();

  /** The options that are typed like this, if they are valid. */
  static DemoOptions parse(String... words) {
    Probe probe = new Probe();
    assertThat(new CommandLine(probe, new CommandFactory(new Lab())).execute(words)).isZero();
    return probe.options;
  }

  @Test
  void defaultsAreSixNodesAndTwentyBlocks() {
    DemoOptions options = parse();

    assertThat(options.network.orgs()).isEqualTo(2);
    assertThat(options.nodes()).isEqualTo(6);
    assertThat(options.workload()).isEqualTo(new Workload(20, 1024, 5));
    assertThat(options.duration()).isEqualTo(Duration.ofSeconds(60));
    assertThat(options.fast).isFalse();
    assertThat(options.network.transport()).isEqualTo(LabHost.GRPC);
    assertThat(options.network.crypto()).isEqualTo(LabHost.BC);
    assertThat(options.network.strategy().name()).isEqualTo(PushSettings.defaults().strategy());
    assertThat(options.metrics()).isEmpty();
    assertThat(options.measureIdle).isZero();
    assertThat(options.noUi).isFalse();
    assertThat(options.web).isNull();
    assertThat(options.json()).isEqualTo(new OutputTarget.Nowhere());
  }

  @Test
  void blocksComeForTenMinutesOnTheMapUnlessOptionsSayOtherwise() {
    assertThat(parse("--web").workload()).isEqualTo(new Workload(600, 1024, 1));
    assertThat(parse("--web").duration()).isEqualTo(Duration.ofMinutes(10));

    assertThat(parse("--web", "--blocks", "3").workload()).isEqualTo(new Workload(3, 1024, 1));
    assertThat(parse("--web", "--rate", "5").workload()).isEqualTo(new Workload(600, 1024, 5));
    assertThat(parse("--web", "--duration", "60s").duration()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void blocksAndDurationLimitTheDemo() {
    assertThat(parse().isLimited()).isFalse();
    assertThat(parse("--rate=1", "--web").isLimited()).isFalse();
    assertThat(parse("--blocks=20").isLimited()).isTrue();
    assertThat(parse("--duration=60s").isLimited()).isTrue();
  }

  @Test
  void everyOptionIsParsed() {
    DemoOptions options =
        parse(
            "--orgs",
            "1",
            "--peers=50",
            "--blocks",
            "7",
            "--block-size",
            "100000",
            "--rate=2.5",
            "--duration",
            "1m30s",
            "--fast",
            "--transport",
            "tcp",
            "--crypto=jdk-ed25519",
            "--strategy=fabric-push",
            "--measure-idle=30s",
            "--no-ui",
            "--web",
            "8080",
            "--json",
            "out.json");

    assertThat(options.network.orgs()).isEqualTo(1);
    assertThat(options.peers).isEqualTo(50);
    assertThat(options.workload()).isEqualTo(new Workload(7, 100_000, 2.5));
    assertThat(options.duration()).isEqualTo(Duration.ofSeconds(90));
    assertThat(options.fast).isTrue();
    assertThat(options.network.transport()).isEqualTo("tcp");
    assertThat(options.network.crypto()).isEqualTo("jdk-ed25519");
    assertThat(options.network.strategy().name()).isEqualTo("fabric-push");
    assertThat(options.measureIdle).isEqualTo(Duration.ofSeconds(30));
    assertThat(options.noUi).isTrue();
    assertThat(options.web).isEqualTo(8080);
    assertThat(options.json()).isEqualTo(new OutputTarget.File("--json", Path.of("out.json")));
  }

  @Test
  @Tag("slow")
  void nodesGetConsecutivePortsFromTheBasePort() {
    DemoOptions options = parse("--transport=memory", "--peers=2", "--base-port=9000");

    try (LocalNetwork network =
        options.network.open(
            options.network.plan(options.peers, NodeSettings.defaults()), _ -> List.of(), null)) {
      assertThat(network.nodes())
          .extracting(node -> node.slot().internalEndpoint().port())
          .containsExactly(9000, 9001, 9002, 9003);
    }
  }

  @Test
  void helpShowsChoicesAsTheyAreTyped() {
    String help = new CommandLine(new Probe(), new CommandFactory(new Lab())).getUsageMessage();

    assertThat(help.replaceAll("\\s+", " "))
        .contains("one of grpc, memory, tcp, websocket (default: grpc)")
        .contains("jdk-ed25519")
        .contains("(default: bc)")
        .doesNotContain("GRPC");
  }

  @Test
  void wrongUsagePrintsOneLineAndExitsWithTwo() {
    assertWrong("--orgs 0 must be between 1 and 26", "--orgs", "0");
    assertWrong("--peers 0 is less than 1", "--peers", "0");
    assertWrong("more than 500 nodes", "--orgs", "2", "--peers", "251");
    assertWrong("--base-port 0 must be between 1 and 65530", "--base-port", "0");
    assertWrong("--base-port 65531 must be between 1 and 65530", "--base-port", "65531");
    assertWrong("--duration must be positive", "--duration", "0");
    assertWrong("'soon' is not a duration such as 90s", "--duration", "soon");
    assertWrong("--blocks -1 is negative", "--blocks", "-1");
    assertWrong("--block-size -1 must be between 0", "--block-size", "-1");
    assertWrong("--rate 0.0 must be greater than 0", "--rate", "0");
    assertWrong("--transport", "--transport", "pigeon");
    assertWrong("--crypto", "--crypto", "rot13");
    assertWrong("--strategy", "--strategy", "telepathy");
    assertWrong("--metrics: 'abacus' is unknown; put the JAR", "--metrics", "abacus");
    assertWrong("Unknown option: '--color'", "--color");
    assertWrong("--peers", "--peers", "many");
  }

  private void assertWrong(String complaint, String... args) {
    err.getBuffer().setLength(0);
    assertThat(run(args)).as(complaint).isEqualTo(2);
    assertThat(err.toString().lines().toList())
        .singleElement()
        .asString()
        .startsWith("hearsay: ")
        .contains(complaint)
        .endsWith("see 'demo --help'");
  }

  private int run(String... args) {
    return new CommandLine(new Probe(), new CommandFactory(new Lab()))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(new OneLineErrors(_ -> false, _ -> false))
        .setErr(new PrintWriter(err, true))
        .execute(args);
  }

  /** A command that only checks its options. */
  @Command(name = "demo")
  private static final class Probe implements Runnable {
    @Mixin private DemoOptions options = new DemoOptions(new Lab());
    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
      UsageCheck.run(spec.commandLine(), options::check);
    }
  }
}
