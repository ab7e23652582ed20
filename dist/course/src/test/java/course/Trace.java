// SPDX-License-Identifier: Apache-2.0
package course;

import static java.util.Comparator.comparingInt;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The messages, faults and deliveries of a run of exercise 9. It keeps only the start of a text.
 */
final class Trace {
  /** The node of an event that concerns the whole network. */
  static final int ALL = -1;

  /** The arrival time of a message that has not arrived. */
  static final long NEVER = Long.MAX_VALUE;

  private static final int MAX_NUMBERS = 50;
  private static final int MAX_TEXT = 180;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  enum Kind {
    MESSAGE,
    ACTION,
    FAULT
  }

  /**
   * Something that happened. Only a message has a receiver that differs from {@code from}.
   *
   * @param text the type of a message, or what happened
   * @param size how many numbers the message had
   * @param loss why the message was lost, or an empty string
   */
  record Event(
      Kind kind,
      long millis,
      int from,
      int to,
      String text,
      List<Long> numbers,
      int size,
      long arrivalMillis,
      String loss) {}

  final List<Event> events = new ArrayList<>();

  /** The published values, which are called v1, v2, and so on. */
  final List<Long> values = new ArrayList<>();

  void add(Kind kind, long millis, int node, String text) {
    events.add(
        new Event(kind, millis, node, node, printable(text, MAX_TEXT), List.of(), 0, NEVER, ""));
  }

  /** Records a message, and returns its index. */
  int sent(long millis, int from, int to, Message message) {
    int size = message.numbers().size();
    List<Long> start = List.copyOf(message.numbers().subList(0, Math.min(size, MAX_NUMBERS)));
    String type = printable(message.type(), 30);
    events.add(new Event(Kind.MESSAGE, millis, from, to, type, start, size, NEVER, ""));
    return events.size() - 1;
  }

  /** Records what became of a message. */
  void ended(int index, long arrivalMillis, String loss) {
    Event e = events.get(index);
    events.set(
        index,
        new Event(e.kind, e.millis, e.from, e.to, e.text, e.numbers, e.size, arrivalMillis, loss));
  }

  /** Returns the events of the nodes and the time that matter, and the faults before that time. */
  List<Event> around(Counterexample failure) {
    return events.stream()
        .filter(e -> e.millis <= failure.untilMillis)
        .filter(e -> e.millis >= failure.sinceMillis || e.kind == Kind.FAULT)
        .filter(
            e -> e.from == ALL || failure.nodes.contains(e.from) || failure.nodes.contains(e.to))
        .toList();
  }

  /**
   * Keeps the faults and the latest events of each sort, so that frequent messages do not hide rare
   * ones. What the first node sends and what the last node receives get three times the room.
   */
  static List<Event> shorten(List<Event> events, List<Integer> nodes, int limit) {
    Map<List<Object>, Integer> later = new HashMap<>();
    int[] rank = new int[events.size()];
    for (int i = events.size() - 1; i >= 0; i--) {
      Event e = events.get(i);
      Object type = e.kind == Kind.MESSAGE ? e.text : e.kind;
      int step = e.from == nodes.getFirst() || e.to == nodes.getLast() ? 1 : 3;
      List<Object> sort = List.of(type, nodes.indexOf(e.from), nodes.indexOf(e.to));
      rank[i] = e.kind == Kind.FAULT ? 0 : later.merge(sort, step, Integer::sum);
    }
    return IntStream.range(0, rank.length)
        .boxed()
        .sorted(comparingInt((Integer i) -> rank[i]).thenComparingInt(i -> -i))
        .limit(limit)
        .sorted()
        .map(events::get)
        .toList();
  }

  /** Describes an event without its time. */
  String describe(Event e, Counterexample failure) {
    if (e.kind != Kind.MESSAGE) {
      return e.from == ALL ? e.text : "node " + e.from + " " + e.text;
    }
    StringJoiner numbers = new StringJoiner(" ");
    for (int i = 0; i < e.numbers.size(); i++) {
      int value = values.indexOf(e.numbers.get(i));
      String number = value < 0 ? e.numbers.get(i).toString() : name(value);
      // Lists with one number per node line up in columns, and the subject's number is marked.
      String mark = i == failure.subject ? "#" + i + "=" : "";
      numbers.add(e.size == Cluster.NODES ? "%s%-2s".formatted(mark, number) : number);
    }
    boolean isComplete = e.size == e.numbers.size() && numbers.length() <= MAX_TEXT;
    return "%2s -> %2s  %s [%s]%s%s"
        .formatted(
            e.from,
            e.to,
            e.text,
            printable(numbers.toString(), MAX_TEXT),
            isComplete ? "" : " (" + e.size + " numbers in all)",
            e.loss.isEmpty() ? "" : " LOST (" + e.loss + ")");
  }

  /** Returns how many messages of each type all nodes have sent, as text. */
  String messagesByType() {
    Map<String, Integer> counts = new TreeMap<>();
    events.stream()
        .filter(e -> e.kind == Kind.MESSAGE)
        .forEach(e -> counts.merge(e.text, 1, Integer::sum));
    return printable(counts.toString(), MAX_TEXT);
  }

  static String name(int value) {
    return "v" + (value + 1);
  }

  static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3) + " s";
  }

  /** Shortens a text, and replaces the characters that a terminal or an XML file cannot show. */
  static String printable(String text, int length) {
    String start = text.length() > length ? text.substring(0, length) + "..." : text;
    return UNPRINTABLE.matcher(start).replaceAll("?");
  }
}
