// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import java.util.List;
import java.util.Locale;

/**
 * Writes an SVG document made of a few basic shapes. Shapes are styled with classes from the
 * document's style sheet, which has colors for both light and dark backgrounds.
 */
final class Svg {
  private static final String STYLE =
      """
      <style>
        text { font: 12px system-ui, sans-serif; fill: #1d2530; }
        .title { font-size: 16px; font-weight: 600; }
        .heading { font-size: 14px; font-weight: 600; }
        .faint { fill: #5b6675; }
        .ground { fill: #ffffff; }
        .grid { stroke: #d9dee5; stroke-width: 1; }
        .axis { stroke: #5b6675; stroke-width: 1; }
        .thin { fill: none; stroke: #7d8896; stroke-width: 0.6; stroke-opacity: 0.45; }
        .line { fill: none; stroke: #1f5fbf; stroke-width: 2; }
        .pushed { fill: none; stroke: #c2521b; stroke-width: 2; stroke-dasharray: 6 4; }
        .band { fill: #1f5fbf; fill-opacity: 0.16; }
        .fault { fill: #c2521b; fill-opacity: 0.10; }
        .bar { fill: #c2521b; fill-opacity: 0.55; }
        @media (prefers-color-scheme: dark) {
          text { fill: #e6eaf0; }
          .faint { fill: #9aa6b5; }
          .ground { fill: #12161c; }
          .grid { stroke: #2b333e; }
          .axis { stroke: #9aa6b5; }
          .thin { stroke: #93a0b0; }
          .line { stroke: #7db4ff; }
          .pushed { stroke: #ff9a5c; }
          .band { fill: #7db4ff; fill-opacity: 0.20; }
          .fault { fill: #ff9a5c; fill-opacity: 0.13; }
          .bar { fill: #ff9a5c; }
        }
      </style>
      """;

  private final StringBuilder body = new StringBuilder();

  /** A point in the document. */
  record Point(double x, double y) {}

  /** The alignment of text relative to its anchor point. */
  enum Anchor {
    START,
    MIDDLE,
    END
  }

  void rectangle(String style, Point corner, double width, double height) {
    body.append(
        "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>%n"
            .formatted(
                style, number(corner.x()), number(corner.y()), number(width), number(height)));
  }

  void line(String style, Point from, Point to) {
    path(style, List.of(from, to), false);
  }

  /** Draws a line through all points. Does nothing if there are no points. */
  void path(String style, List<Point> points, boolean closed) {
    if (points.isEmpty()) {
      return;
    }
    StringBuilder path = new StringBuilder();
    for (Point point : points) {
      path.append(path.isEmpty() ? 'M' : 'L')
          .append(number(point.x()))
          .append(' ')
          .append(number(point.y()));
    }
    body.append("<path class=\"%s\" d=\"%s%s\"/>%n".formatted(style, path, closed ? "Z" : ""));
  }

  void text(String style, Point place, Anchor anchor, String text) {
    body.append(
        "<text class=\"%s\" x=\"%s\" y=\"%s\" text-anchor=\"%s\">%s</text>%n"
            .formatted(
                style,
                number(place.x()),
                number(place.y()),
                anchor.name().toLowerCase(Locale.ROOT),
                escaped(text)));
  }

  /**
   * Returns the document.
   *
   * @param title the title for screen readers
   */
  String document(String title, double width, double height) {
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %2$s" width="%1$s" height="%2$s" role="img">
    <title>%3$s</title>
    %4$s<rect class="ground" width="%1$s" height="%2$s"/>
    %5$s</svg>
    """
        .formatted(number(width), number(height), escaped(title), STYLE, body);
  }

  private static String number(double value) {
    String text = String.format(Locale.ROOT, "%.1f", value);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
