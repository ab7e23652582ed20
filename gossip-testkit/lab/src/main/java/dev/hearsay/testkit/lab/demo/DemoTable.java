// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.TextTable;
import dev.hearsay.http.report.NodeSummary;
import dev.hearsay.testkit.lab.demo.DemoSnapshot.Node;
import dev.hearsay.testkit.lab.demo.DemoSnapshot.State;
import dev.hearsay.testkit.lab.demo.DemoSnapshot.State.Running;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a snapshot as a table with one row per node. Each row shows the members that the node
 * knows, the node's traffic, and its ledger height. The status and the response to the last command
 * appear below the table. The output always fits the window and leaves the last line free for the
 * prompt. If there is not enough space, the least important content is omitted.
 */
final class DemoTable {
  private static final int MIN_NAME = 8;

  /** The minimum number of node rows that stay visible above a long response. */
  private static final int MIN_NODES = 3;

  /**
   * The window width below which the status always takes two lines, so that the prompt does not
   * move when the status wraps.
   */
  private static final int LONG_STATUS = 100;

  private final WindowSize window;
  private final Symbols symbols;

  DemoTable(WindowSize window, Symbols symbols) {
    this.window = window;
    this.symbols = symbols;
  }

  /** Returns the help text for the columns. */
  static List<String> explanation(Symbols symbols) {
    return List.of(
        "1 2 3: how each row's node sees these nodes: " + symbols.legend(),
        Stream.of(Column.values())
            .map(column -> column.title + ": " + column.meaning)
            .collect(Collectors.joining("; ")));
  }

  /**
   * Returns all lines above the prompt.
   *
   * @param kept the lines that are never omitted
   * @param status a one-line progress report
   * @param response the response to the last command; may be empty
   */
  List<String> render(
      DemoSnapshot snapshot, List<String> kept, String status, List<String> response) {
    Layout layout = new Layout(snapshot);
    List<String> statusLines = new ArrayList<>(wrapped(status));
    if (statusLines.size() < 2 && window.columns() < LONG_STATUS) {
      statusLines.add("");
    }
    statusLines.addAll(0, kept.stream().flatMap(line -> wrapped(line).stream()).toList());
    List<String> nodes = new ArrayList<>();
    for (int i = 0; i < snapshot.nodes().size(); i++) {
      nodes.add(layout.row(i));
    }
    int free = window.rows() - statusLines.size() - 3; // Title, header and prompt take three rows.
    List<String> answer =
        cut(
            response.stream().flatMap(line -> wrapped(line).stream()).toList(),
            free - Math.min(nodes.size(), MIN_NODES));
    nodes = cut(nodes, free - answer.size());
    free -= answer.size() + nodes.size();

    List<String> lines = new ArrayList<>();
    lines.add(title(snapshot));
    if (free >= 3) {
      lines.add("");
    }
    lines.add(layout.header());
    lines.addAll(nodes);
    if (free >= 4) {
      lines.add("");
    }
    if (free >= 2) {
      lines.add(legend(layout));
    }
    if (free >= 1) {
      lines.add("kill NAME   start NAME   pause NAME   publish   help   q");
    }
    lines.addAll(statusLines);
    lines.addAll(answer);
    int above = Math.max(0, lines.size() - Math.max(0, window.rows() - 1));
    return lines.subList(above, lines.size()).stream().map(this::truncate).toList();
  }

  /**
   * Truncates a list to {@code most} lines. If lines are omitted, the last line says how many were
   * left out.
   */
  private static List<String> cut(List<String> lines, int most) {
    if (lines.size() <= most) {
      return lines;
    }
    int shown = Math.max(0, most - 1);
    List<String> cut = new ArrayList<>(lines.subList(0, shown));
    if (most > 0) {
      cut.add("... %s more; enlarge the window".formatted(lines.size() - shown));
    }
    return cut;
  }

  /** Wraps a line that does not fit, preferably after a semicolon and otherwise between words. */
  private List<String> wrapped(String line) {
    List<String> lines = new ArrayList<>();
    String rest = line;
    while (rest.length() > window.columns()) {
      int clause = rest.lastIndexOf("; ", window.columns() - 1) + 1;
      int space = clause > 0 ? clause : rest.lastIndexOf(' ', window.columns());
      int end = space > 0 ? space : window.columns();
      lines.add(rest.substring(0, end));
      rest = rest.substring(end).stripLeading();
    }
    lines.add(rest);
    return lines;
  }

  private static String title(DemoSnapshot snapshot) {
    long orgs = snapshot.nodes().stream().map(Node::org).distinct().count();
    return "hearsay demo   %s of %s running, %s   up %s"
        .formatted(
            snapshot.nodes().stream().filter(node -> node.state() instanceof Running).count(),
            Quantity.of(snapshot.nodes().size(), "node"),
            Quantity.of(orgs, "organization"),
            clock(snapshot.uptime()));
  }

  private String legend(Layout layout) {
    return layout.matrixFits
        ? symbols.legend() + ": how each row's node sees node 1, 2, ..."
        : "too many nodes for the matrix";
  }

  private String truncate(String line) {
    String stripped = line.stripTrailing();
    return stripped.length() <= window.columns()
        ? stripped
        : stripped.substring(0, window.columns());
  }

  /** Formats a duration as minutes and seconds, adding hours if necessary. */
  private static String clock(Duration time) {
    String minutes =
        String.format(Locale.ROOT, "%02d:%02d", time.toMinutesPart(), time.toSecondsPart());
    return time.toHours() == 0 ? minutes : time.toHours() + ":" + minutes;
  }

  /** The column layout for one snapshot. */
  private final class Layout {
    private final DemoSnapshot snapshot;
    private final int digits;
    private final int name;
    private final boolean matrixFits;
    private final List<Column> columns;

    private Layout(DemoSnapshot snapshot) {
      this.snapshot = snapshot;
      this.digits = String.valueOf(snapshot.nodes().size()).length();
      this.name =
          snapshot.nodes().stream()
              .mapToInt(node -> node.name().length())
              .reduce(MIN_NAME, Math::max);
      int matrix = snapshot.nodes().size() * (digits + 1) + 2;
      int free = window.columns() - start("", "").length() - 2;
      this.matrixFits = free - matrix >= Column.width(Column.ESSENTIAL);
      this.columns = Column.fitting(matrixFits ? free - matrix : free);
    }

    private String header() {
      StringBuilder numbers = new StringBuilder();
      for (int i = 1; i <= snapshot.nodes().size(); i++) {
        numbers.append(cell(String.valueOf(i)));
      }
      return start("", "node") + matrix(numbers) + figures(column -> column.title);
    }

    private String row(int index) {
      Node node = snapshot.nodes().get(index);
      String start = start(String.valueOf(index + 1), node.name());
      return switch (node.state()) {
        case State.Stopped _ -> start + "   stopped";
        case State.Paused _ -> start + "   paused";
        case Running state ->
            start + matrix(cells(state.summary())) + figures(column -> column.value(state));
      };
    }

    private String cells(NodeSummary node) {
      return snapshot.nodes().stream()
          .map(other -> cell(String.valueOf(symbols.of(node.opinionOf(other.id())))))
          .collect(Collectors.joining());
    }

    private String figures(Function<Column, String> text) {
      return columns.stream()
          .map(column -> TextTable.right(text.apply(column), column.width))
          .collect(Collectors.joining("", "  ", ""));
    }

    private String matrix(CharSequence cells) {
      return matrixFits ? "  " + cells : "";
    }

    private String start(String number, String name) {
      return " " + TextTable.right(number, digits) + " " + TextTable.left(name, this.name);
    }

    private String cell(String text) {
      return " " + TextTable.right(text, digits);
    }
  }

  /**
   * A column that appears to the right of the membership matrix. The matrix shows which nodes know
   * each other.
   */
  private enum Column {
    ALIVE("alive", 5, "members it considers alive"),
    DEAD("dead", 5, "members it considers dead"),
    LINKS("links", 6, "its connections"),
    MESSAGES("msg/s", 8, "messages sent and received per second"),
    HEIGHT("height", 7, "blocks in its ledger"),
    LATENCY("ms", 7, "how long the latest block took to reach it, or - if it is the publisher"),
    UP("up", 8, "time since it started");

    private static final List<Column> ESSENTIAL = List.of(ALIVE, DEAD, HEIGHT);

    /** The optional columns, most important first. */
    private static final List<Column> OPTIONAL = List.of(LATENCY, MESSAGES, LINKS, UP);

    private final String title;
    private final int width;
    private final String meaning;

    Column(String title, int width, String meaning) {
      this.title = title;
      this.width = width;
      this.meaning = meaning;
    }

    private String value(Running state) {
      return switch (this) {
        case ALIVE -> String.valueOf(state.summary().alive().size());
        case DEAD -> String.valueOf(state.summary().dead().size());
        case LINKS -> String.valueOf(state.summary().links());
        case MESSAGES -> rounded(state.messagesPerSecond());
        case HEIGHT -> Long.toUnsignedString(state.summary().height(LocalNetwork.CHANNEL));
        case LATENCY -> rounded(state.latestMillis());
        case UP -> clock(state.uptime());
      };
    }

    private static int width(Collection<Column> columns) {
      return columns.stream().mapToInt(column -> column.width).sum();
    }

    /** Returns as many columns as fit, in display order. */
    private static List<Column> fitting(int width) {
      List<Column> fitting = new ArrayList<>(ESSENTIAL);
      for (Column column : OPTIONAL) {
        if (width(fitting) + column.width <= width) {
          fitting.add(column);
        }
      }
      return fitting.stream().sorted().toList();
    }
  }

  /** Formats a value to fit its column, with one decimal place below 1,000 and none otherwise. */
  static String rounded(double value) {
    return Double.isNaN(value)
        ? "-"
        : String.format(Locale.ROOT, value < 1_000 ? "%.1f" : "%.0f", value);
  }
}
