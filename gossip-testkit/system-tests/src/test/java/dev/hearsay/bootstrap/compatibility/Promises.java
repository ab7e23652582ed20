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
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A list of what users rely on, such as options or metrics, with one {@code name: description} on
 * each line. A test compares the list with the current build.
 *
 * <p>Additions are allowed, and a test that runs with the system property {@value #RECORD} writes
 * them to the list. Entries are removed only by hand.
 */
public final class Promises {
  static final String DIRECTORY =
      "gossip-testkit/system-tests/src/test/resources/dev/hearsay/bootstrap/compatibility";

  private static final String RECORD = "compatibility.record";
  private static final String SEPARATOR = ": ";

  private final Path file;
  private final NavigableMap<String, String> recorded = new TreeMap<>();

  Promises(Path file) throws IOException {
    this.file = file;
    for (String line : Files.readAllLines(file)) {
      if (!line.startsWith("#")) {
        String[] parts = line.split(SEPARATOR, 2);
        recorded.put(parts[0], parts.length == 1 ? "" : parts[1]);
      }
    }
  }

  /** Reads a list from this package's resources. */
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

  /** Fails if an entry has changed or disappeared. Otherwise, records or reports the additions. */
  public void assertKeptBy(Map<String, String> current) throws IOException {
    assertThat(broken(current)).as("%s lists what users rely on", file.getFileName()).isEmpty();
    NavigableMap<String, String> added = new TreeMap<>(current);
    added.keySet().removeAll(recorded.keySet());
    if (System.getProperty(RECORD) != null) {
      record(current);
    } else if (!added.isEmpty()) {
      System.out.printf(
          "%s lacks %d lines, such as '%s'; run this test with -D%s to add them%n",
          file.getFileName(), added.size(), added.firstKey(), RECORD);
    }
  }

  /** Returns a line for each entry that has changed or disappeared. */
  List<String> broken(Map<String, String> current) {
    List<String> broken = new ArrayList<>();
    recorded.forEach((name, promised) -> {
      String now = current.get(name);
      if (now == null) {
        broken.add("removed: " + line(name, promised));
      } else if (!now.equals(promised)) {
        broken.add("changed: " + line(name, promised) + ", now " + line(name, now));
      }
    });
    return broken;
  }

  /** Adds the new entries to the file, and leaves the existing entries unchanged. */
  void record(Map<String, String> current) throws IOException {
    current.forEach(recorded::putIfAbsent);
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(line -> !line.startsWith("#"));
    recorded.forEach((name, what) -> lines.add(line(name, what)));
    Files.write(file, lines);
  }

  private static String line(String name, String what) {
    return what.isEmpty() ? name : name + SEPARATOR + what;
  }
}
