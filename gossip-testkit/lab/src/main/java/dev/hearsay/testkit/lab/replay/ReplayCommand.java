// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.replay;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.recording.NoRecordingException;
import dev.hearsay.recording.Replay;
import dev.hearsay.recording.ReplayReport;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.wire.ProtobufCodec;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hearsay replay} command, which recreates a node and feeds it the inputs from a
 * recording, on a single thread.
 */
@Command(
    name = "replay",
    description =
        "Replays a recording made with hearsay node --record: the same node handles the same inputs"
            + " on one thread, without keys or a network. Exits with 0 if the node behaves as"
            + " recorded.")
public final class ReplayCommand extends BaseCommand {

  private final LabHost host;

  @Parameters(paramLabel = "FILE", description = "the recording")
  private Path file = Path.of("");

  @Option(names = "--until", paramLabel = "N", description = "stops after N inputs")
  private long until = Replay.ALL;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "writes the result as JSON to this file; - for standard output")
  private @Nullable String json;

  /** Creates the command. */
  public ReplayCommand(LabHost host) {
    this.host = host;
  }

  @Override
  public Integer call() {
    if (until < 0) {
      throw usageError("--until " + until + " is negative");
    }
    OutputTarget target = OutputTarget.fileOrStandardOutput("--json", json);
    if (target.isSameAs(new OutputTarget.File("FILE", file))) {
      throw usageError("--json " + json + " would overwrite the recording; specify another file");
    }
    target.check();
    ReplayReport report = replay();
    PrintWriter text = OutputTarget.report(commandLine(), target);
    ReplayText.lines(report).forEach(text::println);
    text.flush();
    target.writeJson(ReplayJson.of(report), stdout());
    return report.isSame() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
  }

  private ReplayReport replay() {
    try {
      return Replay.of(file, new ProtobufCodec(), until, name -> host.recordedStrategy(file, name));
    } catch (NoRecordingException e) {
      throw new SetupException(String.valueOf(e.getMessage()), e);
    }
  }
}
