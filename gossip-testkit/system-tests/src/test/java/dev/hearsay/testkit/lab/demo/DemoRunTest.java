// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.report.NodeSummary.Opinion;
import dev.hearsay.testkit.lab.TestTimers;
import dev.hearsay.testkit.lab.demo.DemoSnapshot.Node;
import dev.hearsay.testkit.lab.demo.DemoSnapshot.State;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(900)
@Tag("nightly")
class DemoRunTest {
  private static final String LEADER = "peer0.org1";
  private static final String NODE = "peer1.org1";
  private static final String OTHER = "peer2.org1";
  private static final int BLOCKS = 20;

  /** A run that is limited ends when its goal is met, however slow the machine is. */
  private static final String DURATION = "--duration=15m";

  private static final String[] LOAD = {
    "--blocks=" + BLOCKS, "--block-size=1000", "--rate=200", DURATION
  };

  private final BlockingQueue<PromptCommand> commands = new LinkedBlockingQueue<>();
  private final ScriptedDisplay display = new ScriptedDisplay(commands);

  @AutoClose
  private final LocalNetwork network =
      new LocalNetwork(
          NetworkPlan.uniform(2, 3, TestTimers.shortIntervals()),
          new Lab().wiring(LabHost.MEMORY, LabHost.BC),
          slot -> List.of(),
          null);

  @Test
  void killedNodeIsShownDeadUntilItIsStarted() throws InterruptedException {
    display
        .thenType(new PromptCommand.Kill(NODE), all(Opinion.ALIVE))
        .thenType(new PromptCommand.Start(NODE), all(Opinion.DEAD))
        .thenType(
            new PromptCommand.Quit(),
            all(Opinion.ALIVE).and(_ -> network.membershipProgress().isComplete()));

    DemoResult result = run();

    assertThat(display.isDone()).isTrue();
    assertThat(display.responses())
        .containsExactly(NODE + " killed; 'start peer1.org1' starts it again", NODE + " started");
    assertThat(display.finalStatus()).startsWith("all nodes know each other; formed in");
    assertThat(result.goalMet()).isTrue();
    assertThat(result.cost().dials()).isPositive();
  }

  @Test
  void statusSaysThatANodeIsDown() throws InterruptedException {
    display
        .thenType(new PromptCommand.Kill(NODE), all(Opinion.ALIVE))
        .thenType(
            new PromptCommand.Quit(),
            snapshot -> network.running().size() == 5 && network.membershipProgress().isComplete());

    run();

    assertThat(display.finalStatus()).startsWith("5 of 6 nodes are running");
  }

  @Test
  void commandsWithoutEffectAreAnswered() throws InterruptedException {
    // Only the first command is certain to run before the network has formed.
    commands.add(new PromptCommand.Publish(1));
    commands.add(new PromptCommand.Start(NODE));
    commands.add(new PromptCommand.Resume(NODE));
    commands.add(new PromptCommand.Kill(NODE));
    commands.add(new PromptCommand.Kill(NODE));
    commands.add(new PromptCommand.Pause(NODE));
    commands.add(new PromptCommand.Resume(NODE));
    commands.add(new PromptCommand.Peers(NODE));
    commands.add(new PromptCommand.Invalid("what?"));
    commands.add(new PromptCommand.Empty());
    commands.add(new PromptCommand.Help());
    commands.add(new PromptCommand.Quit());

    run();

    assertThat(display.responses())
        .startsWith(
            "the nodes have not discovered each other yet; try again in a few seconds",
            NODE + " is already running; 'kill peer1.org1' stops it",
            NODE + " is not paused; 'pause peer1.org1' pauses it",
            NODE + " killed; 'start peer1.org1' starts it again",
            NODE + " is not running; 'start peer1.org1' starts it",
            NODE + " is not running; 'start peer1.org1' starts it",
            NODE + " is not running; 'start peer1.org1' starts it",
            NODE + " is not running; 'start peer1.org1' starts it",
            "what?")
        .containsSequence(Prompt.HELP)
        .endsWith("explained");
  }

  @Test
  void peersShowsTheMembersThatANodeKnows() throws InterruptedException {
    display
        .thenType(new PromptCommand.Peers("peer0.org2"), all(Opinion.ALIVE))
        .thenType(new PromptCommand.Quit(), snapshot -> !display.responses().isEmpty());

    run();

    assertThat(display.responses())
        .hasSize(5)
        .allMatch(line -> line.startsWith("alive peer"))
        .filteredOn(line -> line.contains(".org1 "))
        .hasSize(3)
        .allMatch(line -> line.matches("alive \\S+ \\S+ external \\S+"));
  }

  @Test
  void quitBeforeTheStartPreventsIt() throws InterruptedException {
    commands.add(new PromptCommand.Quit());

    assertThat(run().cost().dials()).isZero();
  }

  @Test
  void endsAfterItsDuration() throws InterruptedException {
    DemoResult result = run("--blocks=0", "--duration=1ns");

    assertThat(result.goalMet()).isFalse();
    assertThat(result.membershipMillis()).isNull();
    assertThat(display.finalStatus()).endsWith("know each other");
  }

  @Test
  void endsWhenEveryNodeHasReceivedEveryBlockExactlyOnce() throws InterruptedException {
    display.withoutPrompt();

    DemoResult result = run(LOAD);

    assertThat(result.goalMet()).as(display.finalStatus()).isTrue();
    assertThat(result.deliveries().published()).isEqualTo(BLOCKS);
    assertThat(result.deliveries().deliveries()).isEqualTo(4 * BLOCKS);
    assertThat(result.deliveries().duplicates()).isZero();
    assertThat(display.finalStatus())
        .contains("%s blocks, %s of %s deliveries".formatted(BLOCKS, 4 * BLOCKS, 4 * BLOCKS));
  }

  @Test
  void snapshotsShowTheHeightOfEveryLedger() throws InterruptedException {
    display.thenType(new PromptCommand.Quit(), everywhere(BLOCKS + 1));

    run(LOAD);

    assertThat(display.isDone()).isTrue();
  }

  @Test
  void restartedNodeReceivesTheBlocksThatItMissed() throws InterruptedException {
    display
        .thenType(new PromptCommand.Publish(1), all(Opinion.ALIVE))
        .thenType(new PromptCommand.Kill(NODE), snapshot -> height(snapshot, NODE) == 2)
        .thenType(new PromptCommand.Publish(BLOCKS), snapshot -> height(snapshot, NODE) == 0)
        .thenType(new PromptCommand.Start(NODE), snapshot -> height(snapshot, OTHER) == BLOCKS + 2)
        .thenType(new PromptCommand.Quit(), everywhere(BLOCKS + 2));

    DemoResult result = run();

    assertThat(display.isDone()).isTrue();
    assertThat(result.goalMet()).isTrue();
    assertThat(result.deliveries().published()).isEqualTo(BLOCKS + 1);
    assertThat(result.deliveries().pulled()).isGreaterThanOrEqualTo(BLOCKS);
  }

  @Test
  void organizationWithoutRunningNodesGetsItsBlocksLater() throws InterruptedException {
    List<String> org = List.of(LEADER, NODE, OTHER);
    Predicate<DemoSnapshot> always = snapshot -> true;
    display.thenType(new PromptCommand.Publish(1), all(Opinion.ALIVE));
    org.forEach(name -> display.thenType(new PromptCommand.Kill(name), always));
    display.thenType(new PromptCommand.Publish(BLOCKS), always);
    org.forEach(name ->
        display.thenType(
            new PromptCommand.Start(name),
            snapshot -> height(snapshot, "peer1.org2") == BLOCKS + 2));
    display
        .thenType(new PromptCommand.Publish(1), always)
        .thenType(new PromptCommand.Quit(), everywhere(BLOCKS + 3));

    DemoResult result = run();

    assertThat(display.isDone()).isTrue();
    assertThat(result.goalMet()).as("%s", result.toJson()).isTrue();
  }

  @Test
  void blocksGoAroundAPausedNodeUntilItIsResumed() throws InterruptedException {
    display
        .thenType(new PromptCommand.Pause(LEADER), all(Opinion.ALIVE))
        .thenType(
            new PromptCommand.Pause(LEADER),
            snapshot -> state(snapshot, LEADER) instanceof State.Paused)
        .thenType(new PromptCommand.Publish(BLOCKS), snapshot -> true)
        .thenType(
            new PromptCommand.Resume(LEADER), snapshot -> height(snapshot, NODE) == BLOCKS + 1)
        .thenType(new PromptCommand.Quit(), everywhere(BLOCKS + 1));

    DemoResult result = run();

    assertThat(display.isDone()).isTrue();
    assertThat(result.goalMet()).as("%s", result.toJson()).isTrue();
    assertThat(display.responses())
        .containsExactly(
            LEADER + " paused; the others will notice after 25 s; 'resume peer0.org1' resumes it",
            LEADER + " is paused; 'resume peer0.org1' resumes it",
            "publishing 20 blocks",
            LEADER + " resumed");
  }

  @Test
  void withoutLimitBlocksArePublishedUntilTheUserEndsIt() throws InterruptedException {
    int more = 200;
    display.thenType(
        new PromptCommand.Quit(),
        snapshot -> {
          // The demo waits only briefly for its last blocks, so do not let a backlog build up.
          await().atMost(Duration.ofMinutes(3)).until(network.deliveries()::isComplete);
          return height(snapshot, NODE) > more;
        });

    DemoResult result = run("--rate=200");

    assertThat(result.goalMet()).as(display.finalStatus()).isTrue();
    assertThat(result.deliveries().published()).isGreaterThanOrEqualTo(more);
    assertThat(result.deliveries().deliveries()).isEqualTo(4 * result.deliveries().published());
  }

  @Test
  void goalIsMissedIfBlocksAreNotPublishedInTime() throws InterruptedException {
    display.thenType(new PromptCommand.Quit(), all(Opinion.ALIVE));

    DemoResult result = run("--blocks=20", "--rate=0.01", DURATION);

    assertThat(result.membershipMillis()).isNotNull();
    assertThat(result.goalMet()).isFalse();
  }

  private DemoResult run() throws InterruptedException {
    return run("--blocks=0", DURATION);
  }

  private DemoResult run(String... options) throws InterruptedException {
    // The demo refuses to publish until it has seen that the network has formed.
    display.startAfter(
        () -> network.membershipProgress().isComplete() && network.channelProgress().isComplete());
    return new DemoRun(DemoOptionsTest.parse(options), network, display, commands).run();
  }

  /** Whether all other nodes know all nodes, and see this one alive or dead. */
  private static Predicate<DemoSnapshot> all(Opinion seen) {
    return snapshot -> {
      PkiId id = node(snapshot, NODE).id();
      return snapshot.nodes().stream()
          .filter(node -> !node.name().equals(NODE))
          .map(node -> ((State.Running) node.state()).summary())
          .allMatch(other ->
              other.alive().size() + other.dead().size() == snapshot.nodes().size() - 1
                  && other.opinionOf(id) == seen);
    };
  }

  private static Node node(DemoSnapshot snapshot, String name) {
    return snapshot.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static State state(DemoSnapshot snapshot, String name) {
    return node(snapshot, name).state();
  }

  /** Whether the ledgers of all nodes have this height. */
  private static Predicate<DemoSnapshot> everywhere(long height) {
    return snapshot ->
        snapshot.nodes().stream().allMatch(node -> height(snapshot, node.name()) == height);
  }

  /** The ledger height of a node; 0 if it is not running, or paused. */
  private static long height(DemoSnapshot snapshot, String name) {
    return state(snapshot, name) instanceof State.Running running
        ? running.summary().height(LocalNetwork.CHANNEL)
        : 0;
  }
}
