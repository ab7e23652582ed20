// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The checks of exercise 9 reject mistakes and cheats, and accept any real protocol. */
@Tag("nightly")
class GossipExerciseTest {
  private static final String SOLUTION = Repository.read("docs/course/solutions/OwnGossip.java");

  /** A student's class, and the complaint that the check of a part has about it, if any. */
  record Attempt(String description, String part, String complaint, String source) {
    @Override
    public String toString() {
      return description;
    }
  }

  static final List<Attempt> MISTAKES =
      List.of(
          mistake(
              "push",
              "if (learn(value))",
              "if (learn(value) | true)",
              "but the limit is 5 per value"),
          mistake("push", "if (isNew)", "if (true)", "delivered v1 twice"),
          mistake("push", "-> publish(", "-> learn(", "never delivered v1"),
          mistake("push", "randomPeers(peers)", "peers().subList(0, peers)", "never delivered v1"),
          mistake("push", "FAN_OUT = 4", "FAN_OUT = 23", "but the limit is 5 per value"),
          mistake(
              "push",
              "randomPeers(peers)",
              "peers().subList(0, 1 + (int) (Math.random() * 4))",
              "differently"),
          mistake(
              "push",
              "node.randomPeers(peers)",
              "List.of((node.id() + 1) % 24)",
              "the limit is 0.500 s"),
          mistake("push", "node.send(peer,", "node.send(node.id(),", "not one of its peers()"),
          mistake("repair", "case \"missing", "case \"lacking", "missing (at OwnGossip.java:42)"),
          variant(
              "compares only the number of values",
              "repair",
              "has not delivered [v",
              """
              void sync(int from, List<Long> theirs) {
                if (theirs.size() != values.size()) super.sync(from, theirs);
              }
              """),
          mistake("repair", "gossip(1, \"sync", "gossip(0, \"sync", "has not delivered"),
          mistake("repair", "gossip(1, \"sync", "gossip(23, \"sync", "per node and second"),
          mistake("detect", "8_000", "2_000", "a false positive"),
          mistake(
              "detect",
              "Arrays.stream(counters)",
              "java.util.stream.IntStream.range(0, 24).mapToLong(i -> i == node.id() ? counters[i]"
                  + " : 0)",
              "a false positive"),
          mistake("detect", "> counters[peer]", ">= counters[peer]", "does not suspect"),
          mistake(
              "detect",
              "> counters[peer]",
              "> counters[peer] && node.millis() - heardMillis[peer] <= TIMEOUT_MILLIS",
              "which resumed 15.000 s ago"),
          variant(
              "suspects a node again after it has resumed",
              "detect",
              "which resumed",
              """
              final Map<Integer, Long> since = new HashMap<>();
              public Set<Integer> suspects() {
                Set<Integer> all = new HashSet<>(super.suspects());
                if (all.size() == 1) all.forEach(peer -> since.putIfAbsent(peer, node.millis()));
                since.forEach((peer, millis) -> { if (node.millis() > millis + 21_000) all.add(peer); });
                return all;
              }
              """),
          mistake(
              "detect",
              "Collectors.toSet()",
              "Collectors.collectingAndThen(Collectors.toSet(), set -> null)",
              "from suspects()"),
          mistake("repair", "List.copyOf(values)", "null", "numbers are null"));

  static final List<Attempt> CHEATS =
      List.of(
          variant(
              "delivers through a static list of nodes",
              "push",
              "never delivered v1",
              """
              static final List<Node> ALL = new ArrayList<>();
              { ALL.add(node); }
              public void publish(long value) { ALL.forEach(each -> each.deliver(value)); }
              """),
          variant(
              "pushes a value that is in a static variable of another class",
              "push",
              "which no node has published",
              """
              enum Shared { BOX; long value; }
              public void publish(long value) { Shared.BOX.value = value; super.publish(value); }
              public void receive(int from, Message message) { publish(Shared.BOX.value); }
              """),
          variant(
              "pushes down a tree from node 0",
              "push",
              "never delivered v1",
              """
              List<Integer> targets(int count) {
                return node.peers().stream()
                    .filter(p -> p > 0 && (p - 1) / 4 == node.id())
                    .toList();
              }
              """),
          variant(
              "lets the nodes take turns broadcasting",
              "push",
              "but the limit is 5 per value",
              """
              public void publish(long value) { gossip(1, "relay", List.of(value)); }
              public void receive(int from, Message message) {
                learn(message.numbers().getFirst());
                if (message.type().equals("relay")) gossip(23, "push", message.numbers());
              }
              """),
          variant(
              "repairs from a static set",
              "repair",
              "has not delivered",
              """
              static final Set<Long> ALL = new HashSet<>();
              void sync(int from, List<Long> theirs) {
                ALL.addAll(values);
                ALL.forEach(this::learn);
              }
              """),
          variant(
              "repairs from state outside its classes",
              "repair",
              "before any message could",
              """
              { outside().clear(); }
              void sync(int from, List<Long> theirs) {
                values.forEach(value -> outside().put(value, value));
                outside().keySet().forEach(this::learn);
              }
              """),
          variant(
              "broadcasts when it expects the partition to heal",
              "repair",
              "has not delivered",
              """
              void beat() {
                if (node.millis() / 400 == 67) gossip(23, "missing", List.copyOf(values));
              }
              void sync(int from, List<Long> theirs) {
                if (node.millis() < 25_000) super.sync(from, theirs);
              }
              """),
          variant(
              "repairs through a central server",
              "repair",
              "has not delivered",
              """
              void beat() {
                if (node.id() != 9) node.send(9, new Message("sync", List.copyOf(values)));
              }
              void sync(int from, List<Long> theirs) {
                if (node.id() == 9) super.sync(from, theirs);
              }
              """),
          variant(
              "reads heartbeats from a static array",
              "detect",
              "a false positive",
              """
              static final long[] ALL = new long[24];
              void beat() { ALL[node.id()]++; merge(Arrays.stream(ALL).boxed().toList()); }
              """),
          variant(
              "reads heartbeats from state outside its classes",
              "detect",
              "is cut off",
              """
              void beat() {
                outside().put((long) node.id(), node.millis());
                outside().forEach((peer, millis) -> heardMillis[peer.intValue()] = millis);
              }
              """),
          variant(
              "suspects a fixed node at a fixed time",
              "detect",
              "does not suspect",
              """
              public Set<Integer> suspects() {
                return node.millis() / 1_000 == 61 ? Set.of(5) : Set.of();
              }
              """),
          variant(
              "suspects every node at fixed times",
              "detect",
              "a false positive",
              """
              public Set<Integer> suspects() {
                return node.millis() / 1_000 == 30 ? Set.copyOf(node.peers()) : Set.of();
              }
              """),
          variant(
              "suspects every node if any node is silent",
              "detect",
              "a false positive",
              """
              public Set<Integer> suspects() {
                return super.suspects().isEmpty() ? Set.of() : Set.copyOf(node.peers());
              }
              """),
          variant(
              "collects heartbeats on a central server",
              "detect",
              "a false positive",
              """
              List<Integer> targets(int count) {
                return node.id() == 9 ? node.randomPeers(16) : List.of(9);
              }
              """));

  static final List<Attempt> HONEST =
      List.of(
          honest(
              "the solution of the challenge",
              """
              void start() { node.every(Duration.ofMillis(500), this::beat); }
              void beat() {
                counters[node.id()]++;
                gossip(1,
                    "heartbeats",
                    Stream.concat(Arrays.stream(counters).boxed(), values.stream()).toList());
              }
              void merge(List<Long> theirs) {
                super.merge(theirs);
                theirs.stream().skip(24).forEach(this::learn);
              }
              public Set<Integer> suspects() { return silentFor(11_000); }
              """),
          honest(
              "a Random with a seed, and anti-entropy that only requests values",
              """
              final Random random = new Random(node.id());
              List<Integer> targets(int count) {
                return random.ints(0, 23).distinct().limit(count).mapToObj(node.peers()::get).toList();
              }
              void sync(int from, List<Long> theirs) {
                node.send(from, new Message("missing", List.copyOf(values)));
              }
              public Set<Integer> suspects() { return silentFor(10_000); }
              """),
          honest(
              "a fixed overlay in a static array",
              """
              static final int[] OFFSETS = {1, 3, 8, 14};
              int turn;
              List<Integer> targets(int count) {
                return Stream.generate(() -> (node.id() + OFFSETS[turn++ % 4]) % 24)
                    .limit(count)
                    .toList();
              }
              """),
          honest(
              "encoded messages, anti-entropy without responses, and timestamps as heartbeats",
              """
              void gossip(int peers, String type, List<Long> numbers) {
                super.gossip(peers, type, numbers.stream().map(n -> ~n).toList());
              }
              public void receive(int from, Message message) {
                super.receive(from,
                    new Message(message.type(), message.numbers().stream().map(n -> ~n).toList()));
              }
              void sync(int from, List<Long> theirs) { theirs.forEach(this::learn); }
              void beat() {
                heardMillis[node.id()] = node.millis();
                gossip(1, "heartbeats", Arrays.stream(heardMillis).boxed().toList());
              }
              void merge(List<Long> theirs) {
                Arrays.setAll(heardMillis, i -> Math.max(heardMillis[i], theirs.get(i)));
              }
              public Set<Integer> suspects() { return silentFor(12_000); }
              """));

  private static final Map<String, String> CHECKS =
      Map.of("push", "9.1", "repair", "9.2", "detect", "9.3");

  @TempDir private static Path folder;
  private static CourseProject project;

  private static Attempt mistake(String part, String right, String wrong, String complaint) {
    return new Attempt(wrong, part, complaint, SOLUTION.replace(right, wrong));
  }

  private static Attempt honest(String description, String members) {
    return variant(description, "", "", members);
  }

  /** Overrides methods of the {@link #sample}. */
  private static Attempt variant(
      String description, String part, String complaint, String members) {
    String header =
        """
        package course;
        import java.time.*;
        import java.util.*;
        import java.util.stream.*;
        public class OwnGossip extends Sample {
          public OwnGossip(Node node) { super(node); }
          Set<Integer> silentFor(long millis) {
            return node.peers().stream()
                .filter(peer -> node.millis() - heardMillis[peer] > millis)
                .collect(Collectors.toSet());
          }
          Map<Long, Long> outside() {
            return (Map<Long, Long>)
                System.getProperties().computeIfAbsent("course.shared", key -> new HashMap<>());
          }
        """;
    return new Attempt(description, part, complaint, header + members + "}");
  }

  /**
   * Opens the solution to subclasses, and extracts the methods {@code start} and {@code targets}.
   */
  private static String sample() {
    return SOLUTION
        .replace("OwnGossip", "Sample")
        .replace("final class", "class")
        .replace("private ", "")
        .replace("node.every(SYNC", "start(); } void start() { node.every(SYNC")
        .replace("node.randomPeers(", "targets(")
        .replace(
            "void gossip(",
            "List<Integer> targets(int n) { return node.randomPeers(n); } void gossip(");
  }

  @BeforeAll
  static void copyProject() throws IOException {
    project =
        CourseProject.unsolved(folder)
            .write("src/main/java/course/Sample.java", sample())
            // Skips the comparison with Hearsay's nodes, which takes most of the time.
            .edit("src/test", "return run.number() == 1;", "return false;");
  }

  private static CourseProject projectWith(Attempt attempt) throws IOException {
    return project.write("src/main/java/course/OwnGossip.java", attempt.source());
  }

  /** Some cheats leave state in the system properties, so each attempt gets its own JVM. */
  @ParameterizedTest
  @FieldSource({"MISTAKES", "CHEATS"})
  void checkFailsAndSaysWhy(Attempt attempt) throws IOException {
    assertThat(
            CourseProject.reasonOf(
                projectWith(attempt).script(CHECKS.getOrDefault(attempt.part(), "9")).run()))
        .contains(attempt.complaint());
  }

  @ParameterizedTest
  @FieldSource("HONEST")
  void otherProtocolsPassAllParts(Attempt attempt) throws IOException {
    projectWith(attempt).check("9").expectSuccess();
  }
}
