// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextTableTest {

  @Test
  void columnsAreAsWideAsTheirContent() {
    TextTable table = new TextTable("NAME", "N");
    table.add("peer0.org1", 5);
    table.add("b", 17);

    assertThat(table.lines()).containsExactly("NAME        N", "peer0.org1  5", "b           17");
  }

  @Test
  void numbersEndAtTheRight() {
    TextTable table = TextTable.ofNumbers(List.of("name", "n", "ratio"));
    table.add("a", 100, "1.5");

    assertThat(table.lines()).containsExactly("name    n  ratio", "a     100    1.5");
  }

  @Test
  void rowMayLackItsLastCells() {
    TextTable table = new TextTable("NAME", "N");
    table.add("alone");
    table.add();

    assertThat(table.lines()).containsExactly("NAME   N", "alone", "");
  }

  @Test
  void textOfOthersCannotControlTheTerminal() {
    TextTable table = new TextTable("NAME");
    table.add("a\u001b[2Jb\nc\u202ed");

    assertThat(table.lines()).containsExactly("NAME", "a?[2Jb?c?d");
  }
}
