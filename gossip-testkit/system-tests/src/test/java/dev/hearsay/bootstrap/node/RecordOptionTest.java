// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.fixtures.LogCapture;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hearsay node --record} with {@code hearsay replay}. */
class RecordOptionTest extends NodeFixture {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Path recording;

  @BeforeEach
  void configure() {
    recording = temporary.resolve("node.rec");
  }

  @Test
  void recordingIsReplayedWithoutKeys() throws IOException {
    recordTwoNodes();
    NodeFolder.clear(folder.peer(0).mspFolder().resolve("keystore"));

    assertThat(hearsay("replay", recording.toString())).as(err.toString()).isZero();
    assertThat(out.toString())
        .contains(" of Org1MSP")
        .contains("in the end 1 alive, 0 dead")
        .contains("channel    mychannel: height 1, 1 peer" + System.lineSeparator())
        .contains("the same as recorded, to the end: the node was stopped");
    assertThat(hearsay("replay", recording.toString(), "--json", "-")).isZero();
    assertThat(JSON.std.mapFrom(out.toString()))
        .containsEntry("same", true)
        .containsEntry("end", "STOPPED")
        .containsKeys("inputs", "kinds", "virtualSeconds", "checkpoints", "stateHash", "detail");
    assertThat(hearsay("replay", recording.toString(), "--until", "3")).isZero();
    assertThat(out.toString()).contains("replayed   3 inputs").contains("more inputs follow");
  }

  private void recordTwoNodes() {
    folder.with("peer.gossip.membershipTrackerInterval", "200ms");
    String one = folder.write("one.yaml").toString();
    String channel = folder.channel("mychannel");
    String two = configureFollower().write("two.yaml").toString();
    try (LogCapture log = new LogCapture("hearsay.node");
        CommandInThread recorded =
            new CommandInThread(
                "node", "--config", one, "--channel", channel, "--record", recording.toString());
        CommandInThread other =
            new CommandInThread("node", "--config", two, "--channel", channel)) {
      recorded.awaitOutput("serving");
      other.awaitOutput("serving");
      awaitLog(log, "is online", 2);
      assertThat(recorded.interrupt()).isZero();
    }
  }

  @Test
  void existingRecordingIsNotOverwritten() throws IOException {
    Files.writeString(recording, "existing");

    assertThat(startupError("--record", recording.toString()))
        .isEqualToIgnoringNewLines(
            "hearsay: --record: "
                + recording
                + " already exists; move it aside or specify another file");
    assertThat(recording).hasContent("existing");
  }

  @Test
  void fileThatIsNoRecordingIsRejected() throws IOException {
    Files.writeString(recording, "not a recording");

    assertThat(hearsay("replay", recording.toString())).isEqualTo(2);
    assertThat(err.toString())
        .isEqualToIgnoringNewLines("hearsay: " + recording + " is not a recording");
    assertThat(hearsay("replay", temporary.toString())).isEqualTo(2);
    assertThat(hearsay("replay", temporary.resolve("nowhere").toString())).isEqualTo(2);
    assertThat(hearsay("replay")).isEqualTo(2);
    assertThat(hearsay("replay", recording.toString(), "--until", "-1")).isEqualTo(2);
    assertThat(err.toString()).contains("--until -1 is negative").doesNotContain("\tat ");
  }

  private int hearsay(String... args) {
    out.getBuffer().setLength(0);
    return Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
  }
}
