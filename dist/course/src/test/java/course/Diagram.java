// SPDX-License-Identifier: Apache-2.0
package course;

import course.Trace.Event;
import course.Trace.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Shows the events that led to a counterexample, as text and as a space-time diagram in SVG. */
final class Diagram {
  private static final int TEXT_EVENTS = 300;
  private static final int DIAGRAM_EVENTS = 28;
  private static final int ROW = 18;
  private static final int LANE = 100;
  private static final int LEFT = 130;
  private static final String RED = "#c62828";
  private static final List<String> COLORS = List.of("#1565c0", "#2e7d32", "#6a1b9a", "#00838f");
  private static final Pattern TITLE_LINE = Pattern.compile("\\S.{0,95}(?= (?!s\\b)|$)|\\S{1,96}");

  private final Trace trace;
  private final Counterexample failure;
  private final List<Event> relevant;
  private final List<Event> drawn;

  /** The nodes from left to right. One lane stands for all other nodes. */
  private final List<Integer> lanes;

  private final StringBuilder shapes = new StringBuilder();
  private int width;

  Diagram(Trace trace, Counterexample failure) {
    this.trace = trace;
    this.failure = failure;
    relevant = trace.around(failure);
    drawn = Trace.shorten(relevant, failure.nodes, DIAGRAM_EVENTS);
    lanes = new ArrayList<>(failure.nodes);
    lanes.add(Math.max(1, lanes.size() - 1), Trace.ALL);
  }

  String text() {
    List<Event> listed = Trace.shorten(relevant, failure.nodes, TEXT_EVENTS);
    StringBuilder text = new StringBuilder("%s%n%s%n".formatted(title(), scope(listed)));
    text.append("Messages of all nodes in the whole run: %s%n".formatted(trace.messagesByType()));
    for (long value : trace.values.stream().sorted().toList()) {
      text.append("%3s is %20s%n".formatted(Trace.name(trace.values.indexOf(value)), value));
    }
    text.append("%n%9s %9s%n".formatted("time", "arrival"));
    for (Event e : listed) {
      String arrival = hasArrived(e) ? Trace.seconds(e.arrivalMillis()) : "";
      text.append(
          "%9s %9s  %s%n"
              .formatted(Trace.seconds(e.millis()), arrival, trace.describe(e, failure)));
    }
    return text.toString();
  }

  String svg() {
    int y = ROW / 2;
    for (String line : TITLE_LINE.matcher(title()).results().map(each -> each.group()).toList()) {
      y += ROW;
      label(10, y, RED, line);
    }
    label(10, y + ROW, "#555", scope(drawn));
    int top = y + 3 * ROW;

    // Each event has a row, and each arrival half a row, so that the order in time is exact.
    NavigableMap<Long, Integer> arrivals = new TreeMap<>();
    drawn.stream().filter(this::hasArrived).forEach(e -> arrivals.put(e.arrivalMillis(), 0));
    List<Long> waiting = new ArrayList<>(arrivals.keySet());
    List<Integer> rows = new ArrayList<>();
    y = top;
    for (int i = 0; i <= drawn.size(); i++) {
      long millis = i < drawn.size() ? drawn.get(i).millis() : Trace.NEVER;
      while (!waiting.isEmpty() && waiting.getFirst() <= millis) {
        y += ROW / 2;
        arrivals.put(waiting.removeFirst(), y);
      }
      y += ROW;
      rows.add(y);
    }

    for (int node : lanes) {
      String name = node == Trace.ALL ? "other nodes" : "node " + node;
      label(x(node) - name.length() * 4, top - 6, "#000", name);
      line(
          x(node),
          top,
          x(node),
          y,
          "#999",
          node == Trace.ALL ? "stroke-width='9' opacity='.3'" : "");
    }
    for (int i = 0; i < drawn.size(); i++) {
      Event e = drawn.get(i);
      draw(e, rows.get(i), arrivals.getOrDefault(e.arrivalMillis(), rows.get(i) + ROW / 2));
    }
    row(y, failure.untilMillis, RED, "the end of the counterexample");
    line(LEFT - 30, y, labelsX() - 10, y, RED, "stroke-width='2'");
    return """
    <svg xmlns='http://www.w3.org/2000/svg' width='%s' height='%s' font-family='monospace' font-size='12'>
    <marker id='head' viewBox='0 0 8 8' refX='8' refY='4' markerWidth='7' markerHeight='7' orient='auto'>
    <path d='M0,0 L8,4 L0,8 z' fill='#333'/></marker>
    <rect width='100%%' height='100%%' fill='#fff'/>
    %s</svg>
    """
        .formatted(width, y + ROW, shapes);
  }

  private void draw(Event e, int y, int arrivalY) {
    String color = colorOf(e);
    row(y, e.millis(), color, trace.describe(e, failure));
    int from = x(e.from());
    if (e.from() == Trace.ALL) {
      line(LEFT - 30, y, labelsX() - 10, y, color, "stroke-width='2'");
    } else if (e.kind() != Kind.MESSAGE) {
      shapes.append("<circle cx='%s' cy='%s' r='4' fill='%s'/>%n".formatted(from, y, color));
    } else if (hasArrived(e)) {
      line(from, y, x(e.to()), arrivalY, color, "marker-end='url(#head)'");
    } else {
      int end = from + (x(e.to()) - from) * 2 / 3;
      line(from, y, end, y + 6, color, "stroke-dasharray='4 3'");
      label(end - 4, y + 10, color, e.loss().isEmpty() ? "" : "\u2715");
    }
  }

  private String colorOf(Event e) {
    List<String> types =
        drawn.stream().filter(m -> m.kind() == Kind.MESSAGE).map(Event::text).distinct().toList();
    return switch (e.kind()) {
      case FAULT -> "#b45f06";
      case ACTION -> "#000";
      case MESSAGE ->
          e.loss().isEmpty() ? COLORS.get(types.indexOf(e.text()) % COLORS.size()) : RED;
    };
  }

  private boolean hasArrived(Event e) {
    return e.arrivalMillis() <= failure.untilMillis;
  }

  private String title() {
    return "Counterexample: " + failure.getMessage();
  }

  private String scope(List<Event> shown) {
    return "Faults, and the events of nodes %s from %s to %s%s"
        .formatted(
            failure.nodes,
            Trace.seconds(failure.sinceMillis),
            Trace.seconds(failure.untilMillis),
            shown.size() == relevant.size()
                ? ""
                : ". Only %s of %s are shown, so there are gaps"
                    .formatted(shown.size(), relevant.size()));
  }

  private int x(int node) {
    return LEFT + LANE * lanes.indexOf(lanes.contains(node) ? node : Trace.ALL);
  }

  private int labelsX() {
    return LEFT + LANE * lanes.size() - 50;
  }

  private void row(int y, long millis, String color, String text) {
    line(LEFT - 40, y, labelsX() - 6, y, "#000", "opacity='.08'");
    label(10, y + 4, "#555", "%9s".formatted(Trace.seconds(millis)));
    label(labelsX(), y + 4, color, text);
  }

  private void line(int x1, int y1, int x2, int y2, String color, String attributes) {
    shapes.append(
        "<line x1='%s' y1='%s' x2='%s' y2='%s' stroke='%s' %s/>%n"
            .formatted(x1, y1, x2, y2, color, attributes));
  }

  private void label(int x, int y, String color, String text) {
    width = Math.max(width, x + text.length() * 15 / 2 + 10);
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    shapes.append(
        "<text x='%s' y='%s' fill='%s' xml:space='preserve'>%s</text>%n"
            .formatted(x, y, color, escaped));
  }
}
