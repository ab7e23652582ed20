// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.cli.support.DurationConverter;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OneLineErrors;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.bench.Comparison.Benchmark;
import dev.hearsay.testkit.lab.bench.ProgramRun.NoResultException;
import dev.hearsay.testkit.lab.network.LabHost;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The {@code hearsay bench compare} command, which runs the {@code bench dissemination} benchmark
 * with several strategies or transports, or compares that benchmark with another program. The
 * benchmarks take turns. Each run gets its own process, so that it does not benefit from JIT
 * compilation during an earlier run.
 */
@Command(
    name = "compare",
    description = {
      "Compares block dissemination across strategies (--strategy fabric-push,flood), across"
          + " transports (--transport grpc,tcp), or against another program, using the median of"
          + " several runs.",
      "Also accepts the options of bench dissemination. Exits with 0 if every run produced a"
          + " result."
    })
public final class CompareCommand extends BaseCommand {
  private static final String STRATEGY = "--strategy";
  private static final String TRANSPORT = "--transport";
  private static final String JSON = "--json";
  private static final int MAX_RUNS = 100;

  private final LabHost host;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "number of runs of each benchmark; the benchmarks take turns (default: ${DEFAULT-VALUE})")
  private int runs = 3;

  @Option(
      names = "--with",
      paramLabel = "COMMAND",
      description =
          "a shell command that runs another benchmark and prints one JSON object; numeric fields"
              + " with matching names are compared")
  private @Nullable String other;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "10m",
      description = "the time limit for each run (default: ${DEFAULT-VALUE})")
  private Duration timeout = Duration.ofMinutes(10);

  @Mixin private DisseminationOptions options;

  /** Creates the command. */
  public CompareCommand(LabHost host) {
    this.host = host;
    this.options = new DisseminationOptions(host);
  }

  /**
   * A benchmark to run.
   *
   * @param name the name shown in the table
   * @param option the option that requested the benchmark, for error messages
   * @param command the program and its arguments
   */
  private record Program(String name, String option, List<String> command) {}

  @Override
  public Integer call() {
    List<Program> programs = programs();
    OutputTarget json = options.json();
    json.check();
    Thread runner = Thread.currentThread();
    try (Termination termination = Termination.listen(runner::interrupt)) {
      return termination.exitWith(run(programs, json));
    }
  }

  private int run(List<Program> programs, OutputTarget json) {
    PrintWriter out = OutputTarget.report(commandLine(), json);
    List<Benchmark> benchmarks =
        programs.stream().map(program -> new Benchmark(program.name(), new ArrayList<>())).toList();
    for (int run = 1; run <= runs; run++) {
      // Iterate in reverse so that the external program runs first and a mistake in its command
      // line shows up immediately.
      for (int i = programs.size() - 1; i >= 0; i--) {
        Program program = programs.get(i);
        out.println("run %s of %s: %s".formatted(run, runs, program.name()));
        out.flush();
        try {
          benchmarks.get(i).results().add(ProgramRun.resultOf(program.command(), timeout));
        } catch (NoResultException e) {
          String line = OneLineErrors.oneLine(program.option() + ": " + e.getMessage());
          stderr().println("hearsay: " + line);
          return e.exitCode();
        } catch (InterruptedException stopped) {
          return ExitCodes.FAILURE;
        }
      }
    }
    Comparison comparison = new Comparison(benchmarks);
    comparison.table().forEach(out::println);
    json.writeJson(comparison.toJson(), stdout());
    return ExitCodes.SUCCESS;
  }

  // ---- the options

  /**
   * Returns the benchmarks to run, starting with Hearsay's.
   *
   * @throws ParameterException if an option is invalid or there is nothing to compare
   */
  private List<Program> programs() {
    UsageCheck.run(commandLine(), () -> UsageCheck.requireRange("--runs", runs, 1, MAX_RUNS));
    List<String> strategies = listed(STRATEGY);
    List<String> transports = listed(TRANSPORT);
    List<Program> programs = new ArrayList<>();
    for (String transport : transports) {
      for (String strategy : strategies) {
        String both = strategies.size() > 1 ? transport + "/" + strategy : transport;
        programs.add(dissemination(transports.size() > 1 ? both : strategy, transport, strategy));
      }
    }
    if (other != null) {
      programs.add(new Program("other", "--with " + other, List.of("sh", "-c", other)));
    }
    if (programs.size() < 2) {
      throw usageError(
          "nothing to compare with: specify two strategies, such as --strategy fabric-push,flood,"
              + " two transports, such as --transport grpc,tcp, or another program using --with");
    }
    return programs;
  }

  /** Returns the comma-separated values of an option, or its default value. */
  private List<String> listed(String option) {
    String values =
        given(option)
            .orElse(commandLine().getCommandSpec().findOption(option).defaultValueString());
    return Stream.of(values.split(",", -1)).map(String::strip).toList();
  }

  /** Returns one of Hearsay's benchmarks. All other options are passed through unchanged. */
  private Program dissemination(String label, String transport, String strategy) {
    List<String> words = new ArrayList<>();
    for (OptionSpec option :
        CommandSpec.forAnnotatedObject(options, new CommandFactory(host)).options()) {
      String name = option.longestName();
      if (!List.of(STRATEGY, TRANSPORT, JSON).contains(name)) {
        given(name).ifPresent(value -> words.add(name + "=" + value));
      }
    }
    words.add(STRATEGY + "=" + strategy);
    words.add(TRANSPORT + "=" + transport);
    DisseminationOptions run = new DisseminationOptions(host);
    new CommandLine(run, new CommandFactory(host)).parseArgs(words.toArray(String[]::new));
    check(run);
    words.addAll(0, List.of("bench", "dissemination"));
    words.add(JSON + "=-");
    return new Program(
        label, String.join(" ", STRATEGY, strategy, TRANSPORT, transport), host.command(words));
  }

  /**
   * Validates the options up front, so that an invalid option does not cause an individual run to
   * fail later.
   */
  private void check(DisseminationOptions run) {
    UsageCheck.run(commandLine(), run::check);
    Workload workload = run.workload();
    Duration shortest = run.warmup.plusNanos(workload.dueNanos(workload.blocks()));
    if (timeout.compareTo(shortest) <= 0) {
      throw usageError(
          "--timeout %s s is too short for a run, which takes more than %s s"
              .formatted(timeout.toSeconds(), shortest.toSeconds()));
    }
  }

  /** Returns an option's value as the user typed it, or empty if the option was not given. */
  private Optional<String> given(String option) {
    return Optional.ofNullable(commandLine().getParseResult().matchedOption(option))
        .map(matched -> matched.originalStringValues().getLast());
  }
}
