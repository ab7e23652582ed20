// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of exercises 1 to 8 accept what their pages and hints allow. */
@Tag("nightly")
class OtherSolutionsTest {
  private static final String SOURCES = "src/main/java/course/";

  @TempDir private Path directory;

  private void assertPasses(String part, String file, String... edits) throws IOException {
    CourseProject project = CourseProject.solved(directory);
    for (int i = 0; i < edits.length; i += 2) {
      project.edit(SOURCES + file + ".java", edits[i], edits[i + 1]);
    }
    project.check(part).expectSuccess();
  }

  @Test
  void treeOfAHeartbeatNeedsNoCountOfCopies() throws IOException {
    assertPasses("1.2", "HeartbeatRoute", "copies++;", "");
  }

  @Test
  void monteCarloSimulationThatFollowsTheHintPassesAllParts() throws IOException {
    String simulation =
        """
        var random = new java.util.Random(1);
        int trials = nodes > 1_000 ? 1 : 2_000;
        double total = 0;
        for (int trial = 0; trial < trials; trial++) {
          var reached = new java.util.HashSet<>(java.util.Set.of(0));
          var senders = new java.util.ArrayDeque<>(reached);
          while (!senders.isEmpty()) {
            int sender = senders.remove();
            random.ints(0, nodes).filter(node -> node != sender).distinct().limit(fanOut)
                .filter(reached::add).forEach(senders::add);
          }
          total += reached.size();
        }
        return total / trials / nodes;
        """;
    assertPasses("3", "Epidemic", "return share;", simulation);
  }

  @Test
  void ringWithThreeSegmentsIsFastEnough() throws IOException {
    String segments =
        """
        if (block.isOwn()) {
          for (int i = 0; i < ahead.size(); i += Math.ceilDiv(ahead.size(), 3)) {
            targets.add(ahead.get(i));
          }
        } else if (!ahead.isEmpty()) {
          targets.add(ahead.getFirst());
        }
        return targets;
        """;
    assertPasses("4.2", "OwnPush", "jump < jumpOfSender", "jump < 0", "return targets;", segments);
  }

  @Test
  void treeWithOneRandomCopyOutperformsFabricsPush() throws IOException {
    String extra =
        """
        block.copiesFor(java.util.stream.Stream.concat(
            targets(block, ahead).stream(), randomness.choose(ahead, 1, peer -> true).stream())
            .distinct().toList())
        """;
    CourseProject.solved(directory)
        .edit(SOURCES + "OwnPush.java", "block.copiesFor(targets(block, ahead))", extra)
        .edit(SOURCES + "ReliablePush.java", "new ReliablePush(", "new OwnPush(")
        .check("5.1")
        .expectSuccess();
  }

  @Test
  void blockThatIsHeldBackLeaksOnlyAfterAFault() throws IOException {
    String holdBack =
        """
        held.addAll(blocks);
        if (eligible.isEmpty()) return List.of();
        var due = List.copyOf(held);
        held.clear();
        return push.selectTargets(due, eligible, randomness);
        """;
    assertPasses(
        "6.2",
        "LeakingPush",
        "return push.selectTargets(blocks, lastKnown, randomness);",
        holdBack,
        "private final FabricPush push;",
        "FabricPush push; List<OutgoingMessage> held = new java.util.ArrayList<>();");
  }

  @Test
  void forgeriesMayUseTheNextTimestampAndKeepTheGenuineCertificate() throws IOException {
    assertPasses(
        "7",
        "Forgery",
        "+ 1_000",
        "+ 1",
        "later(genuine, PeerIdentity.NONE)",
        "later(genuine, ((AliveMessage) genuine.content()).identity())",
        "adversary.nextTime()",
        "((AliveMessage) genuine.content()).time()");
  }

  @Test
  void ledgerMayStoreTheNumberOfItsConfigurationAndUseAProviderMethod() throws IOException {
    CourseProject.solved(directory)
        .edit(SOURCES, "CONFIGURATION, block", "CONFIGURATION, Bytes.utf8(nameOf(number))")
        .edit(SOURCES, "(CONFIGURATION);", "(CONFIGURATION).flatMap(n -> readFile(n.toUtf8()));")
        .edit(
            SOURCES,
            "bind(LedgerStore.class)\n        .toInstance(",
            "} @com.google.inject.Provides LedgerStore store() { return (")
        .check("8")
        .expectSuccess();
  }
}
