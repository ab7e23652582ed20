// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file that lists what users rely on, one {@code name: what it is} on each line, to be compared
 * with what the program has today.
 *
 * <p>What is new is no mistake. A test that runs with the system property {@value #RECORD} adds it
 * to the file. Nothing is ever removed from it but by hand.
 */
public final class Promises {
  static final String RECORD = "compatibility.record";

  private static final String DIRECTORY =
      "gossip-testkit/system-tests/src/test/resources/dev/hearsay/bootstrap/compatibility";
  private static final String SEPARATOR = ": ";

  /** What users can live with. */
  interface Tolerance {
    /** Whether users can go on with {@code now} instead of what was promised. */
    default boolean isAsGood(String promised, String now) {
      return promised.equals(now);
    }

    /** Whether users need not know of something new. */
    default boolean mayBeAdded(String name, String what) {
      return true;
    }
  }

  private final Path file;
  private final SortedMap<String, String> recorded = new TreeMap<>();

  Promises(Path file) throws IOException {
    this.file = file;
    for (String line : Files.readAllLines(file)) {
      if (!line.startsWith("#")) {
        String[] parts = line.split(SEPARATOR, 2);
        recorded.put(parts[0], parts.length == 1 ? "" : parts[1]);
      }
    }
  }

  /** A file beside these tests. */
  public static Promises in(String name) throws IOException {
    return new Promises(Repository.file(DIRECTORY).resolve(name));
  }

  /**
   * The keys in a JSON object, each with those around it. The first element of a list stands for
   * all.
   *
   * @param name the first word of each
   * @param open keys of objects whose own keys are not fixed
   */
  public static SortedMap<String, String> keysIn(
      String name, @Nullable Object json, Set<String> open) {
    SortedMap<String, String> keys = new TreeMap<>();
    switch (json) {
      case Map<?, ?> map when !open.contains(name.substring(name.lastIndexOf(' ') + 1)) ->
          map.forEach((key, inner) -> keys.putAll(keysIn(name + " " + key, inner, open)));
      case List<?> list when !list.isEmpty() -> keys.putAll(keysIn(name, list.getFirst(), open));
      case null, default -> keys.put(name, "");
    }
    return keys;
  }

  /** What is promised, by name. */
  SortedMap<String, String> recorded() {
    return recorded;
  }

  /** Fails if something that is promised is gone or has changed. */
  public void assertKeptBy(Map<String, String> today) throws IOException {
    assertKeptBy(today, new Tolerance() {});
  }

  /**
   * Fails if users cannot live with what there is today. Otherwise records what is new if that is
   * wanted, and tells how to if not.
   */
  void assertKeptBy(Map<String, String> today, Tolerance tolerance) throws IOException {
    assertThat(broken(today, tolerance))
        .as("%s lists what users rely on", file.getFileName())
        .isEmpty();
    SortedMap<String, String> added = added(today);
    if (System.getProperty(RECORD) != null) {
      record(today);
    } else if (!added.isEmpty()) {
      System.out.printf(
          "%s lacks %d lines, such as '%s'; run this test with -D%s to add them%n",
          file.getFileName(), added.size(), added.firstKey(), RECORD);
    }
  }

  /** Fails if the file lacks an entry, because nothing would protect that entry after a release. */
  void assertLists(Map<String, String> today) {
    assertThat(added(today).keySet())
        .as("missing from %s; run this test with -D%s", file.getFileName(), RECORD)
        .isEmpty();
  }

  private SortedMap<String, String> added(Map<String, String> today) {
    SortedMap<String, String> added = new TreeMap<>(today);
    added.keySet().removeAll(recorded.keySet());
    return added;
  }

  /** Says in one line each what users cannot live with. */
  List<String> broken(Map<String, String> today, Tolerance tolerance) {
    SortedMap<String, String> added = added(today);
    List<String> broken = new ArrayList<>();
    String removed = "";
    for (var promise : recorded.entrySet()) {
      String name = promise.getKey();
      String now = today.get(name);
      if (now == null && !belongsTo(removed, name)) {
        removed = name;
        broken.add("removed: " + line(name, promise.getValue()) + successor(name, added));
      } else if (now != null && !tolerance.isAsGood(promise.getValue(), now)) {
        broken.add("changed: " + line(name, promise.getValue()) + ", now " + line(name, now));
      }
    }
    added.forEach((name, what) -> {
      if (!tolerance.mayBeAdded(name, what)) {
        broken.add("added, which users would have to follow: " + line(name, what));
      }
    });
    return broken;
  }

  /** Whether a name begins with another one: what a type has is gone with the type. */
  private static boolean belongsTo(String whole, String name) {
    return !whole.isEmpty() && name.matches(Pattern.quote(whole) + "[ .(].*");
  }

  /** Something new that is called the same, but for its parameters. */
  private static String successor(String name, SortedMap<String, String> added) {
    String called = name.substring(0, name.indexOf('(') + 1);
    return added.entrySet().stream()
        .filter(other -> !called.isEmpty() && other.getKey().startsWith(called))
        .findFirst()
        .map(other -> ", now " + line(other.getKey(), other.getValue()))
        .orElse("");
  }

  /** Adds names that are new, and what was left open. */
  void record(Map<String, String> today) throws IOException {
    today.forEach((name, what) ->
        recorded.merge(name, what, (promised, now) -> promised.isEmpty() ? now : promised));
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(line -> !line.startsWith("#"));
    recorded.forEach((name, what) -> lines.add(line(name, what)));
    Files.write(file, lines);
  }

  private static String line(String name, String what) {
    return what.isEmpty() ? name : name + SEPARATOR + what;
  }
}
