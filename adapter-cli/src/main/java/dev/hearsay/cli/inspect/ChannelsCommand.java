// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.application.log.PrintableText;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The {@code hearsay channels} command, which lists a running node's channels. */
@Command(
    name = "channels",
    description = "Lists the channels of a running node: heights, leaders, orderers and ledgers.",
    mixinStandardHelpOptions = true)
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
      add(sentences, "%s is stored starting at block %s", name, channel.text("firstBlock"));
      String remaining = channel.text("backfillRemaining");
      add(
          sentences,
          "%s is being backfilled: %s to go",
          name,
          remaining.equals("0") ? "" : remaining);
      add(
          sentences,
          "%s cannot be backfilled right now: %s",
          name,
          channel.text("backfillProblem"));
      if (channel.text("member").equals("false")) {
        add(
            sentences,
            "%s does not include this node's organization at height %s; the node is waiting for a"
                + " block that adds it",
            name,
            channel.text("height"));
      }
      add(
          sentences,
          "%s has its latest configuration in block %s",
          name,
          channel.text("lastConfig"));
      add(sentences, "%s receives its blocks from orderer %s", name, channel.text("orderer"));
      add(
          sentences,
          "%s receives no blocks from orderers: %s; run 'hearsay doctor' for advice",
          name,
          channel.text("ordererProblem"));
      add(sentences, "%s is waiting: %s", name, channel.text("waiting"));
      add(sentences, "%s has stopped: %s", name, channel.text("stopped"));
    }
    state
        .objects("stalls")
        .forEach(stall -> sentences.add(PrintableText.of(stall.text("message"))));
    return Stream.concat(table.lines().stream(), sentences.stream()).toList();
  }

  private static String role(boolean isLeader) {
    return isLeader ? "leader" : "";
  }

  /** Adds a sentence that describes a value reported by the node, unless the value is empty. */
  private static void add(List<String> sentences, String form, String channel, String fact) {
    if (!fact.isEmpty()) {
      sentences.add(PrintableText.of(form.formatted(channel, fact)));
    }
  }
}
