// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTableTest {
  private static final DemoSnapshot EMPTY = new DemoSnapshot(Duration.ZERO, List.of());

  private final StringWriter written = new StringWriter();
  private WindowSize window = new WindowSize(80, 24);
  private final TerminalTable table =
      new TerminalTable(new PrintWriter(written), () -> window, Symbols.ASCII);

  @Test
  void firstTableClearsTheScreenAndEndsWithThePrompt() {
    table.show(EMPTY, "0 of 0 pairs");

    assertThat(written.toString())
        .startsWith("\033[H\033[2J")
        .contains("0 of 0 pairs")
        .endsWith("\r\n> ");
  }

  @Test
  void laterTablesKeepTheLineThatIsTyped() {
    table.show(EMPTY, "first");
    String second = shown("second");

    assertThat(second).startsWith("\0337\033[H").endsWith("\0338").doesNotContain("> ");
  }

  @Test
  void responseIsShownBetweenTableAndPrompt() {
    table.show(EMPTY, "status");
    table.showResponse(List.of("peer0.org1 killed"));

    assertThat(shown("status")).contains("status\r\n\033[K\r\n\033[Kpeer0.org1 killed\r\n> ");
  }

  @Test
  void everythingIsDrawnAgainWhenTheWindowHasAnotherSize() {
    table.show(EMPTY, "first");
    window = new WindowSize(72, 24);

    assertThat(shown("second")).startsWith("\033[H\033[2J").endsWith("\r\n> ");
    assertThat(shown("third")).doesNotContain("> ");
  }

  @Test
  void keptLineIsPartOfEveryTable() {
    table.keep("live map at http://127.0.0.1:8080/");
    table.show(EMPTY, "first");
    table.showResponse(List.of("peer0.org1 killed"));

    assertThat(shown("second")).contains("live map at http://127.0.0.1:8080/\r\n");
    assertThat(shown("third")).contains("live map at http://127.0.0.1:8080/\r\n");
  }

  private String shown(String status) {
    written.getBuffer().setLength(0);
    table.show(EMPTY, status);
    return written.toString();
  }
}
