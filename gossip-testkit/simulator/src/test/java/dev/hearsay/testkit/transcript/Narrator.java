// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.transcript;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.testkit.commit.CommitObserver;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes a line for each message and event whose topic the script has chosen to show. */
final class Narrator implements SimulationListener, CommitObserver {

  /** The message types, followed by the exchanges of pull messages, and the kinds of events. */
  private static final List<String> TOPICS =
      Pattern.compile("\\s+")
          .splitAsStream(
              """
              conn alive_msg mem_req mem_res data_msg leadership_msg
              state_info state_info_pull_req state_snapshot state_request state_response
              identity_pull block_pull lazy_push
              ids links members rejections leaders commits
              """)
          .toList();

  private final Simulation simulation;
  private final Notation notation;
  private final List<String> lines = new ArrayList<>();
  private final Set<String> leaders = new HashSet<>();
  private List<String> shown = List.of();
  private boolean isLastMessageShown;

  Narrator(Simulation simulation) {
    this.simulation = simulation;
    this.notation = new Notation(simulation);
  }

  /** Shows only the given topics from now on. */
  void show(List<String> topics) {
    for (String topic : topics) {
      if (!TOPICS.contains(topic)) {
        throw new IllegalArgumentException("cannot show '" + topic + "'; choose from " + TOPICS);
      }
    }
    shown = topics;
  }

  /** Returns the lines that were written since the last call. */
  List<String> takeLines() {
    List<String> taken = List.copyOf(lines);
    lines.clear();
    return taken;
  }

  // ---- messages

  @Override
  public void sent(SentMessage sent) {
    String message = notation.of(sent);
    String topic =
        sent.content() instanceof Content.Pull pull ? topicOf(pull) : message.split(" ", 2)[0];
    print(topic, sent.sender(), "-> " + sent.receiver() + "  " + message);
    isLastMessageShown = shown.contains(topic);
  }

  private static String topicOf(Content.Pull pull) {
    if (pull.type() != PullType.BLOCK) {
      return "identity_pull";
    }
    return pull.nonce() == 0 ? "lazy_push" : "block_pull";
  }

  /** Reports that the network has dropped the message that was just sent. */
  void lost() {
    if (isLastMessageShown) {
      lines.add(lines.removeLast() + " (lost)");
    }
  }

  // ---- events

  @Override
  public void started(SimulatedNode node) {
    print("ids", node, "has the PKI-ID " + Notation.hex(node.pkiId().value()));
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    switch (event) {
      case GossipEvent.IdentityLearned identity ->
          print("ids", node, "stores the identity of " + name(identity.peer()));
      case GossipEvent.DialStarted dial -> print("links", node, "dials " + dial.endpoint());
      case GossipEvent.DialFailed dial -> print("links", node, "cannot reach " + dial.endpoint());
      case GossipEvent.LinkOpened link ->
          print("links", node, "has a link to " + name(link.peer()));
      case GossipEvent.LinkClosed link ->
          print("links", node, "drops its link to " + name(link.peer()));
      case GossipEvent.MemberAlive alive ->
          print("members", node, "marks " + name(alive.peer()) + " alive" + why(alive.cause()));
      case GossipEvent.MemberDead dead ->
          print("members", node, "declares " + name(dead.peer()) + " dead" + why(dead.cause()));
      case GossipEvent.Rejected rejected ->
          print("rejections", node, "rejects a message" + why(rejected.reason()));
      default -> {}
    }
  }

  @Override
  public void committed(SimulatedCommitter at, long number) {
    print("commits", at.node(), "commits block " + number);
  }

  /** Reports whether a running node has become the leader or stepped down since the last check. */
  void checkLeadership(SimulatedCommitter at) {
    SimulatedNode node = at.node();
    if (at.isLeader() && leaders.add(node.name())) {
      print("leaders", node, "becomes the leader");
    } else if (node.isRunning() && !at.isLeader() && leaders.remove(node.name())) {
      print("leaders", node, "steps down");
    }
  }

  private void print(String topic, SimulatedNode node, String text) {
    if (shown.contains(topic)) {
      double seconds = simulation.elapsed().toMillis() / 1000.0;
      lines.add(String.format(Locale.ROOT, "%8.3f  %s %s", seconds, node.name(), text));
    }
  }

  private String name(PkiId peer) {
    return notation.name(peer);
  }

  private static String why(Enum<?> cause) {
    return " (" + cause.name().toLowerCase(Locale.ROOT) + ")";
  }
}
