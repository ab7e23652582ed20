// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.recording.NoRecordingException;
import dev.hearsay.recording.Recorder;
import dev.hearsay.recording.Replay;
import dev.hearsay.recording.ReplayReport;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A recorded node that pushes blocks by a strategy of its own needs the same one in the replay. */
@Timeout(300)
class OwnStrategyTest {

  private static Path recording = Path.of("");

  @BeforeAll
  static void record(@TempDir Path folder) {
    recording = folder.resolve("publisher.rec");
    try (Recorder recorder = Recorder.to(recording)) {
      RecordedNodes.run(pullOnly(recorder), pullOnly(GossipNode::new));
    }
  }

  private static NodeMaker pullOnly(NodeMaker maker) {
    return (settings, self, ports, environment, now) ->
        maker.make(settings, self, ports.withStrategy(new PullOnly()), environment, now);
  }

  private static ReplayReport replay(StrategyProvider strategies, List<String> names) {
    return Replay.of(
        recording,
        new ProtobufCodec(),
        Replay.ALL,
        name -> {
          names.add(name);
          return strategies;
        });
  }

  @Test
  void replayWithTheSameStrategyDoesTheSame() {
    List<String> names = new ArrayList<>();

    assertThat(replay(new PullOnly(), names).isSame()).isTrue();
    assertThat(names).containsExactly("pull-only");
  }

  @Test
  void replayWithAnotherStrategyFindsTheFirstDifference() {
    StrategyProvider flood = PushSettings.defaults().withStrategy("flood").strategyProvider();

    assertThat(replay(flood, new ArrayList<>()).ending())
        .isInstanceOf(ReplayReport.Ending.Different.class);
  }

  @Test
  void replayWithoutTheStrategyNamesIt() {
    assertThatThrownBy(() -> RecordedNodes.replay(recording))
        .isInstanceOf(NoRecordingException.class)
        .hasMessageContainingAll(recording.toString(), "'pull-only'")
        .hasMessageNotContaining("\n");
  }
}
