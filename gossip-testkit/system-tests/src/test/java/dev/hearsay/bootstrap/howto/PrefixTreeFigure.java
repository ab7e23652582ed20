// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.routing.PrefixTree;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Draws the path of one block along the {@link PrefixTree}, as the code computes it.
 *
 * <p>A PKI-ID is a position in a square: its first digit selects a quadrant, its second a quadrant
 * within that quadrant, and so on. The branches of the tree are therefore squares, which shows that
 * they never overlap.
 */
final class PrefixTreeFigure {
  private static final long BLOCK = 7;
  private static final Member PUBLISHER = new Member("012");
  private static final List<Member> MEMBERS =
      Stream.of(
              "003", "012", "021", "032", "033", "102", "110", "120", "130", "201", "213", "220",
              "223", "231", "302", "311", "313", "320", "323", "333")
          .map(Member::new)
          .toList();

  private static final int DIGITS = 3;
  private static final int CELL = 34;
  private static final int SIDE = CELL << DIGITS;
  private static final int GAP = 28;
  private static final int TOP = 34;
  private static final int BOTTOM = 50;
  private static final int RADIUS = 13;

  private static final String STYLE =
      """
      <style>
        text { font: 11px system-ui, sans-serif; fill: #1d2530; text-anchor: middle; }
        .title { font-size: 15px; font-weight: 600; }
        .caption { font-size: 13px; }
        .ground { fill: #ffffff; }
        .grid { fill: none; stroke: #b9c2cd; }
        .branch { fill: #1f5fbf; fill-opacity: 0.07; stroke: #1f5fbf; stroke-opacity: 0.6; }
        .lacks { fill: #ffffff; stroke: #7d8896; stroke-width: 1.5; }
        .holds { fill: #cfe0f8; stroke: #1f5fbf; stroke-width: 1.5; }
        .silent { fill: #f6d5c5; stroke: #c2521b; stroke-width: 1.5; }
        .copy { fill: none; stroke: #1f5fbf; stroke-width: 2; marker-end: url(#copy); }
        .question { fill: none; stroke: #c2521b; stroke-width: 2; stroke-dasharray: 5 3; marker-end: url(#question); }
        .copyhead { fill: #1f5fbf; }
        .questionhead { fill: #c2521b; }
        @media (prefers-color-scheme: dark) {
          text { fill: #e6eaf0; }
          .ground { fill: #12161c; }
          .grid { stroke: #46515f; }
          .branch { fill: #7db4ff; fill-opacity: 0.10; stroke: #7db4ff; }
          .lacks { fill: #12161c; stroke: #93a0b0; }
          .holds { fill: #1d3a63; stroke: #7db4ff; }
          .silent { fill: #5a2a12; stroke: #ff9a5c; }
          .copy { stroke: #7db4ff; }
          .question { stroke: #ff9a5c; }
          .copyhead { fill: #7db4ff; }
          .questionhead { fill: #ff9a5c; }
        }
      </style>
      <defs>
        <marker id="copy" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" markerUnits="userSpaceOnUse" orient="auto"><path class="copyhead" d="M0 0L8 4L0 8Z"/></marker>
        <marker id="question" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" markerUnits="userSpaceOnUse" orient="auto"><path class="questionhead" d="M0 0L8 4L0 8Z"/></marker>
      </defs>
      """;

  private final StringBuilder body = new StringBuilder();

  /** A member whose PKI-ID begins with these digits. */
  private record Member(String digits) implements Reachable {
    @Override
    public PkiId pkiId() {
      return new PkiId(
          Bytes.hex(HexFormat.of().toHexDigits((byte) Integer.parseInt(digits + "0", 4))));
    }

    @Override
    public PeerAddress address() {
      return new PeerAddress(pkiId(), new Endpoint("localhost:7051"));
    }

    int x() {
      return place(1);
    }

    int y() {
      return place(2);
    }

    /** The digits 1 and 3 are on the right, 2 and 3 below. */
    private int place(int bit) {
      int cells = 0;
      for (int digit : digits.chars().toArray()) {
        cells = 2 * cells + ((digit - '0' & bit) == 0 ? 0 : 1);
      }
      return cells * CELL + CELL / 2;
    }
  }

  private record Copy(Member from, Member to) {}

  private PrefixTreeFigure() {}

  /** Returns the SVG document. */
  static String svg() {
    return new PrefixTreeFigure().draw();
  }

  private String draw() {
    List<List<Copy>> hops = hops(List.of());
    List<Member> holders = new ArrayList<>(List.of(PUBLISHER));
    int panel = 0;
    for (List<Copy> hop : hops) {
      String title =
          panel == 0
              ? "Hop 1: 012 publishes a block"
              : "Hop " + (panel + 1) + ": recipients forward it";
      panel(panel, title, captionOf(panel), holders, List.of(), hop, "copy");
      hop.forEach(copy -> holders.add(copy.to()));
      panel++;
    }
    drawRepair(panel);
    int width = (panel + 1) * (SIDE + GAP) + GAP;
    int height = TOP + SIDE + BOTTOM;
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %2$s" width="%1$s" height="%2$s" role="img">
    <title>The path of a block along the prefix tree</title>
    %3$s<rect class="ground" width="%1$s" height="%2$s"/>
    %4$s</svg>
    """
        .formatted(width, height, STYLE, body);
  }

  private static String captionOf(int hop) {
    return switch (hop) {
      case 0 -> "It sends one copy to each branch.";
      case 1 -> "Each covers its own quadrant.";
      default -> "Every member gets exactly one copy.";
    };
  }

  /** The copies of each hop. */
  private static List<List<Copy>> hops(List<Member> silent) {
    List<List<Copy>> hops = new ArrayList<>();
    List<Copy> last = List.of(new Copy(PUBLISHER, PUBLISHER));
    while (!last.isEmpty()) {
      List<Copy> next = new ArrayList<>();
      for (Copy copy : last) {
        if (!silent.contains(copy.to())) {
          PrefixTree.nextHops(copy.to().pkiId(), sharedDigits(copy), MEMBERS, BLOCK)
              .forEach(target -> next.add(new Copy(copy.to(), target)));
        }
      }
      if (!next.isEmpty()) {
        hops.add(next);
      }
      last = next;
    }
    return hops;
  }

  private static int sharedDigits(Copy copy) {
    return copy.from().equals(copy.to())
        ? PrefixTree.ROOT
        : PrefixTree.sharedDigits(copy.from().pkiId(), copy.to().pkiId());
  }

  /** One member fails to forward the block, so the members in its branch request it. */
  private void drawRepair(int panel) {
    Member silent = busiest();
    List<Member> holders = new ArrayList<>(List.of(PUBLISHER));
    hops(List.of(silent)).forEach(hop -> hop.forEach(copy -> holders.add(copy.to())));
    List<Copy> questions = new ArrayList<>();
    List<Member> askable = holders.stream().filter(holder -> !holder.equals(silent)).toList();
    for (Member member : MEMBERS) {
      if (!holders.contains(member)) {
        int place = (MEMBERS.indexOf(member) * 5 + 3) % askable.size();
        questions.add(new Copy(member, askable.get(place)));
      }
    }
    panel(
        panel,
        "Repair: " + silent.digits() + " fails to forward it",
        "Its branch requests the block elsewhere.",
        holders,
        List.of(silent),
        questions,
        "question");
  }

  /** The member that most others depend on. */
  private static Member busiest() {
    Map<Member, Integer> copies = new LinkedHashMap<>();
    hops(List.of()).stream()
        .flatMap(List::stream)
        .filter(copy -> !copy.from().equals(PUBLISHER))
        .forEach(copy -> copies.merge(copy.from(), 1, Integer::sum));
    return copies.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElseThrow();
  }

  private void panel(
      int number,
      String title,
      String caption,
      List<Member> holders,
      List<Member> silent,
      List<Copy> arrows,
      String arrowStyle) {
    body.append("<g transform=\"translate(%s %s)\">%n".formatted(GAP + number * (SIDE + GAP), TOP));
    text("title", SIDE / 2, -12, title);
    for (int level = DIGITS; level >= 0; level--) {
      grid(1 << level, 2.4 - 0.7 * level);
    }
    if (arrowStyle.equals("copy")) {
      arrows.forEach(this::branch);
    }
    arrows.forEach(arrow -> arrow(arrowStyle, arrow));
    for (Member member : MEMBERS) {
      String style =
          silent.contains(member) ? "silent" : holders.contains(member) ? "holds" : "lacks";
      body.append(
          "<circle class=\"%s\" cx=\"%s\" cy=\"%s\" r=\"%s\"/>%n"
              .formatted(style, member.x(), member.y(), RADIUS));
      text("", member.x(), member.y() + 4, member.digits());
    }
    text("caption", SIDE / 2, SIDE + 24, caption);
    body.append("</g>\n");
  }

  /** The square of the members for which the receiver of a copy is responsible. */
  private void branch(Copy copy) {
    int digits = PrefixTree.sharedDigits(copy.from().pkiId(), copy.to().pkiId()) + 1;
    int side = SIDE >> digits;
    body.append(
        "<rect class=\"branch\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"4\"/>%n"
            .formatted(
                copy.to().x() / side * side + 2,
                copy.to().y() / side * side + 2,
                side - 4,
                side - 4));
  }

  private void grid(int squares, double width) {
    int side = SIDE / squares;
    StringBuilder path = new StringBuilder();
    for (int line = 0; line <= squares; line++) {
      path.append("M%1$s 0V%2$sM0 %1$sH%2$s".formatted(line * side, SIDE));
    }
    body.append(
        String.format(
            Locale.ROOT, "<path class=\"grid\" stroke-width=\"%.1f\" d=\"%s\"/>%n", width, path));
  }

  /** Draws an arrow with a slight curve, so that arrows do not hide each other. */
  private void arrow(String style, Copy copy) {
    double dx = copy.to().x() - copy.from().x();
    double dy = copy.to().y() - copy.from().y();
    double length = Math.hypot(dx, dy);
    double bend = Math.min(0.12 * length, 14);
    double middleX = copy.from().x() + dx / 2 - dy / length * bend;
    double middleY = copy.from().y() + dy / 2 + dx / length * bend;
    double toEnd = Math.hypot(copy.to().x() - middleX, copy.to().y() - middleY);
    double endX = copy.to().x() - (copy.to().x() - middleX) / toEnd * (RADIUS + 1);
    double endY = copy.to().y() - (copy.to().y() - middleY) / toEnd * (RADIUS + 1);
    body.append(
        String.format(
            Locale.ROOT,
            "<path class=\"%s\" d=\"M%s %sQ%.0f %.0f %.0f %.0f\"/>%n",
            style,
            copy.from().x(),
            copy.from().y(),
            middleX,
            middleY,
            endX,
            endY));
  }

  private void text(String style, int x, int y, String text) {
    body.append("<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>%n".formatted(style, x, y, text));
  }
}
