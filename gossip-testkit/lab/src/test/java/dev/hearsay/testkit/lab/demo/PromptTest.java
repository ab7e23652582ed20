// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PromptTest {
  private final Prompt prompt = new Prompt(List.of("peer0.org1", "peer1.org1", "peer0.org2"));

  @Test
  void nodeIsGivenByNameOrRow() {
    assertThat(prompt.parse("kill peer1.org1")).isEqualTo(new PromptCommand.Kill("peer1.org1"));
    assertThat(prompt.parse("  Kill   2 ")).isEqualTo(new PromptCommand.Kill("peer1.org1"));
    assertThat(prompt.parse("start PEER0.org2")).isEqualTo(new PromptCommand.Start("peer0.org2"));
    assertThat(prompt.parse("peers 1")).isEqualTo(new PromptCommand.Peers("peer0.org1"));
  }

  @Test
  void parsesPausesAndNumbersOfBlocks() {
    assertThat(prompt.parse("pause 2")).isEqualTo(new PromptCommand.Pause("peer1.org1"));
    assertThat(prompt.parse("resume 2")).isEqualTo(new PromptCommand.Resume("peer1.org1"));
    assertThat(prompt.parse("publish")).isEqualTo(new PromptCommand.Publish(1));
    assertThat(prompt.parse("publish 1000")).isEqualTo(new PromptCommand.Publish(1_000));
    for (String wrong : List.of("publish 0", "publish 1001", "publish -1", "publish 1 2")) {
      assertThat(messageFor(wrong)).contains("from 1 to 1000, for example 'publish 10'");
    }
  }

  @Test
  void parsesHelpQuitAndEmptyLines() {
    assertThat(prompt.parse("help")).isEqualTo(new PromptCommand.Help());
    assertThat(prompt.parse("q")).isEqualTo(new PromptCommand.Quit());
    assertThat(prompt.parse("exit")).isEqualTo(new PromptCommand.Quit());
    assertThat(prompt.parse("   ")).isEqualTo(new PromptCommand.Empty());
  }

  @Test
  void invalidLineIsAnsweredWithASuggestion() {
    assertThat(messageFor("kil peer0.org1"))
        .contains("unknown command 'kil', did you mean 'kill'?");
    assertThat(messageFor("kill")).contains("takes one name, for example 'kill peer0.org1'");
    assertThat(messageFor("kill peer0.org1 peer1.org1")).contains("takes one name");
    assertThat(messageFor("kill peer1.org2"))
        .contains("no node 'peer1.org2', did you mean 'peer1.org1'");
    assertThat(messageFor("kill 4")).contains("no node '4'; the rows are 1 to 3");
    assertThat(messageFor("ls")).contains("type one of kill, start, pause,").doesNotContain("mean");
    assertThat(messageFor("peer1.org1")).contains("for example 'kill peer1.org1'");
    assertThat(messageFor("kill 0")).contains("no node '0'");
    assertThat(messageFor("kill 99999999999999")).contains("no node");
  }

  private String messageFor(String line) {
    return ((PromptCommand.Invalid) prompt.parse(line)).message();
  }
}
