// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.transcript;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TranscriptTest {

  private static final String CURRENT =
      """
      # B dials at 0.000.
      start A

      show links
        # An indented comment
      start  B bootstrap A
         0.000  B dials A.internal:7051
      """;
  private static final String OUTDATED = CURRENT.replace("0.000  B dials", "7.000  B calls");

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void runReplacesOnlyTheOutput(String newline) {
    Transcript outdated = new Transcript("t.txt", OUTDATED.replace("\n", newline));

    assertThat(outdated.run().text()).isEqualTo(CURRENT.replace("\n", newline));
  }

  @Test
  void diffShowsEachChangeWithItsLineNumber() {
    Transcript outdated = new Transcript("t.txt", OUTDATED);

    assertThat(outdated.diff(outdated.run()))
        .containsExactly(
            "t.txt:7", "-   7.000  B calls A.internal:7051", "+   0.000  B dials A.internal:7051");
  }

  @Test
  void timeInACommentIsStaleUnlessTheOutputHasIt() {
    assertThat(new Transcript("t.txt", CURRENT).staleTimes()).isEmpty();
    assertThat(new Transcript("t.txt", OUTDATED).staleTimes()).containsExactly("0.000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          strat C;             unknown command 'strat'
          start;               usage: start NODE [bootstrap NODE]
          start A;             a node named 'A' already exists
          start C bootstrap D; there is no node called 'D'
          join A;              usage: join NODE... as leader|follower|candidate
          join A as king;      usage: join NODE... as leader|follower|candidate
          join A A as leader;  A has already joined the channel
          order -1;            '-1' is not a number from 1 to 999
          kill A B;            usage: kill NODE
          freeze B;            B has been killed
          heal A;              usage: heal
          show;                usage: show TOPIC...|nothing
          show gossip;         cannot show 'gossip'
          run 5;               '5' is not a duration like 0.5s
          """)
  void badCommandIsReportedWithItsFileAndLine(String command, String problem) {
    String script = String.join("\n", "start A", "start B", "kill B", "   0.000  output", command);

    assertThatIllegalArgumentException()
        .isThrownBy(new Transcript("t.txt", script)::run)
        .withMessageStartingWith("t.txt:5: " + problem);
  }
}
