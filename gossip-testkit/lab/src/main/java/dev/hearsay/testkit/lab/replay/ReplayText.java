// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.replay;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.recording.Entry.EndReason;
import dev.hearsay.recording.ReplayReport;
import dev.hearsay.recording.ReplayReport.Ending;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The result of a replay as text. */
final class ReplayText {
  private ReplayText() {}

  static List<String> lines(ReplayReport report) {
    NodeView view = report.view();
    List<String> lines = new ArrayList<>();
    lines.add(
        "replayed   %s of %s of %s"
            .formatted(Quantity.of(report.inputs(), "input"), view.self().pkiId(), view.org()));
    lines.add(
        String.format(
            Locale.ROOT,
            "time       %.3f s starting at %s",
            report.lasted().toNanos() / 1e9,
            report.began()));
    if (!report.kinds().isEmpty()) {
      lines.add("inputs     " + kinds(report.kinds()));
    }
    lines.add(
        "in the end %s alive, %s dead, %s"
            .formatted(view.alive().size(), view.dead().size(), Quantity.of(view.links(), "link")));
    view.channels().forEach(channel -> lines.add(channel(channel)));
    lines.add(
        "state hash %s (%s compared along the way)"
            .formatted(report.stateHash().toHex(), report.checkpoints()));
    lines.add(ending(report.ending()));
    return lines;
  }

  /** Formats the counts by name, largest first. */
  private static String kinds(Map<String, Long> kinds) {
    return kinds.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(kind -> kind.getKey() + " " + kind.getValue())
        .collect(Collectors.joining(", "));
  }

  private static String channel(ChannelView channel) {
    return "channel    %s: height %s, %s%s"
        .formatted(
            channel.channel(),
            Long.toUnsignedString(channel.ledgerHeight()),
            Quantity.of(channel.peers().size(), "peer"),
            channel.left() ? ", left" : "");
  }

  private static String ending(Ending ending) {
    return switch (ending) {
      case Ending.Complete(EndReason reason, String detail) ->
          "the same as recorded, to the end: " + reason(reason, detail);
      case Ending.Asked _ -> "the same as recorded so far; more inputs follow";
      case Ending.Torn(long bytes) ->
          "the same as recorded; the recording ends abruptly, without an end marker"
              + (bytes == 0 ? "" : "; incomplete last entry: " + Quantity.of(bytes, "byte"));
      case Ending.Different(String where, String detail) ->
          "DIFFERENT from what was recorded, at " + where + ": " + detail;
      case Ending.Damaged(long position, String detail) ->
          "DAMAGED at byte %s of the file: %s".formatted(position, detail);
    };
  }

  private static String reason(EndReason reason, String detail) {
    return switch (reason) {
      case STOPPED -> "the node was stopped";
      case BUG -> "the node stopped because of a bug, " + detail;
      case TOO_SLOW, UNWRITABLE -> "the node continued without being recorded: " + detail;
    };
  }
}
