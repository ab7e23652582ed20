// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.TextTable;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.scenario.MembershipSnapshot;
import dev.hearsay.testkit.scenario.MembershipSnapshot.Node;
import dev.hearsay.testkit.scenario.MembershipSnapshot.Standing;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * A text matrix that shows which nodes know each other, with a row for each observer and a column
 * for each member, grouped by organization. With more than {@value #MAX_COLUMNS} nodes, only totals
 * are shown.
 */
final class MembershipMatrix {
  static final int MAX_COLUMNS = 80;

  private static final String LEGEND =
      "O alive and linked   o alive   x dead   ? unknown   . hidden   \\ itself";
  private static final int DECIMAL = 10;

  private final MembershipSnapshot known;
  private final Map<OrgId, List<Integer>> organizations = new LinkedHashMap<>();

  private MembershipMatrix(MembershipSnapshot known) {
    this.known = known;
    for (int i = 0; i < known.nodes().size(); i++) {
      organizations.computeIfAbsent(known.nodes().get(i).org(), _ -> new ArrayList<>()).add(i);
    }
  }

  static List<String> lines(MembershipSnapshot known) {
    MembershipMatrix map = new MembershipMatrix(known);
    return known.nodes().size() > MAX_COLUMNS ? map.sums() : map.matrix();
  }

  private List<String> matrix() {
    TextTable table = new TextTable(cells("", MembershipMatrix::name, ""));
    table.addRow(cells("", (org, members) -> numbers(members.size()), ""));
    for (List<Integer> observers : organizations.values()) {
      observers.forEach(observer -> table.addRow(row(observer)));
      table.addRow(List.of());
    }
    List<String> lines = new ArrayList<>(List.of("final membership: rows see columns"));
    lines.addAll(table.lines());
    lines.set(lines.size() - 1, LEGEND);
    return lines;
  }

  /**
   * Returns a row with one cell per organization, between the cells {@code first} and {@code last}.
   */
  private List<String> cells(
      String first, BiFunction<OrgId, List<Integer>, String> cell, String last) {
    List<String> cells = new ArrayList<>(List.of(first));
    organizations.forEach((org, members) -> cells.add(cell.apply(org, members)));
    cells.add(last);
    return cells;
  }

  /** Returns an organization's name, truncated to the width of its members' columns. */
  private static String name(OrgId org, List<Integer> members) {
    return org.mspId().substring(0, Math.min(org.mspId().length(), members.size()));
  }

  /** Returns the column headers: the last digit of each member's index within its organization. */
  private static String numbers(int members) {
    StringBuilder digits = new StringBuilder();
    for (int i = 0; i < members; i++) {
      digits.append(i % DECIMAL);
    }
    return digits.toString();
  }

  private List<String> row(int observer) {
    Node node = known.nodes().get(observer);
    return cells(
        node.name(),
        (org, members) -> symbols(observer, members),
        node.running() ? "" : "not running");
  }

  private String symbols(int observer, List<Integer> members) {
    StringBuilder symbols = new StringBuilder();
    members.forEach(member -> symbols.append(symbol(known.rows().get(observer).get(member))));
    return symbols.toString();
  }

  private static char symbol(Standing standing) {
    return switch (standing) {
      case SELF -> '\\';
      case LINKED -> 'O';
      case ALIVE -> 'o';
      case DEAD -> 'x';
      case UNKNOWN -> '?';
      case HIDDEN -> '.';
    };
  }

  private List<String> sums() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "final membership, counted in observer-member pairs (more than "
            + MAX_COLUMNS
            + " nodes are not shown individually)");
    organizations.forEach((observers, rows) ->
        organizations.forEach((members, columns) ->
            lines.add(
                "  %s sees %s: %s"
                    .formatted(observers.mspId(), members.mspId(), sum(rows, columns)))));
    return lines;
  }

  private String sum(List<Integer> rows, List<Integer> columns) {
    Map<Standing, Integer> sums = new EnumMap<>(Standing.class);
    for (int row : rows) {
      for (int column : columns) {
        sums.merge(known.rows().get(row).get(column), 1, Integer::sum);
      }
    }
    sums.remove(Standing.SELF);
    List<String> parts = new ArrayList<>();
    sums.forEach((standing, count) -> parts.add(ReportFormat.count(count) + " " + word(standing)));
    return String.join(", ", parts);
  }

  private static String word(Standing standing) {
    return switch (standing) {
      case SELF -> "itself";
      case LINKED -> "alive and linked";
      case ALIVE -> "alive";
      case DEAD -> "dead";
      case UNKNOWN -> "unknown";
      case HIDDEN -> "hidden";
    };
  }
}
