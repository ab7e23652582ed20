// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.TextTable;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.peer.history.ChannelProgress.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The {@code hearsay channels} command, which lists a running node's channels. */
@Command(
    name = "channels",
    description = "Lists the channels of a running node: heights, leaders, orderers and ledgers.")
public final class ChannelsCommand extends StateCommand {
  @Override
  String path() {
    return "/channels";
  }

  @Override
  List<String> lines(JsonObject state) {
    TextTable table = new TextTable("CHANNEL", "PEER", "ID", "HEIGHT", "ROLE");
    List<String> sentences = new ArrayList<>();
    for (JsonObject channel : state.objects("channels")) {
      String name = channel.text("name");
      String role = role(channel.text("leads").equals("true"));
      table.add(name, "(this node)", "", channel.text("height"), role);
      String leader = channel.object("leader").text("id");
      for (JsonObject peer : channel.objects("peers")) {
        role = role(peer.text("id").equals(leader));
        table.add(name, peer.text("name"), peer.shortId(), peer.text("height"), role);
      }
      sentences.addAll(describe(channel));
    }
    state.objects("stalls").forEach(stall -> sentences.add(stall.text("message")));
    return Stream.concat(table.lines().stream(), sentences.stream().map(PrintableText::of))
        .toList();
  }

  private static String role(boolean isLeader) {
    return isLeader ? "leader" : "";
  }

  /** A node of a later version may report a task that this version does not know. */
  private static String activity(String name) {
    return Stream.of(Task.values())
        .filter(task -> task.name().equals(name))
        .map(Task::activity)
        .findFirst()
        .orElse("running " + name);
  }

  /** Returns a sentence for each value that the node reports about a channel. */
  private static List<String> describe(JsonObject channel) {
    List<String> sentences = new ArrayList<>();
    BiConsumer<String, String> add =
        (format, field) -> {
          if (!channel.text(field).isEmpty()) {
            sentences.add(channel.text("name") + " " + format.formatted(channel.text(field)));
          }
        };
    add.accept("is stored starting at block %s", "firstBlock");
    for (JsonObject task : channel.objects("progress")) {
      sentences.add(
          "%s is %s: %s"
              .formatted(channel.text("name"), activity(task.text("task")), task.text("message")));
    }

    add.accept("cannot be backfilled right now: %s", "backfillProblem");
    if (channel.text("member").equals("false")) {
      add.accept(
          "does not include this node's organization at height %s; the node is waiting for a block"
              + " that adds it",
          "height");
    }
    add.accept("has its latest configuration in block %s", "lastConfig");
    add.accept("receives its blocks from orderer %s", "orderer");
    add.accept(
        "receives no blocks from orderers: %s; run 'hearsay doctor' for advice", "ordererProblem");
    add.accept("is waiting: %s", "waiting");
    add.accept("has stopped: %s", "stopped");
    return sentences;
  }
}
