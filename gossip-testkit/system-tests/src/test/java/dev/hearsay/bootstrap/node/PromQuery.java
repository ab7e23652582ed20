// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The names in a query to Prometheus. The query is not checked otherwise: that is what {@code
 * promtool} does.
 *
 * @param selectors what it selects
 * @param labels the labels by which it groups or joins
 */
record PromQuery(List<Selector> selectors, Set<String> labels) {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\"(?:[^\"\\\\]|\\\\.)*\"|\\[[^]]*]|[0-9][\\w.]*|[A-Za-z_:][\\w:]*|[=!<>][=~]?|\\S");
  private static final Set<String> LABEL_LISTS =
      Set.of("by", "without", "on", "ignoring", "group_left", "group_right");
  private static final Set<String> OPERATORS = Set.of("and", "or", "unless", "offset", "bool");

  /**
   * Series of one metric.
   *
   * @param matchers the texts or patterns by label
   */
  record Selector(String metric, Map<String, String> matchers) {}

  static PromQuery parse(String text) {
    List<String> tokens = TOKEN.matcher(text).results().map(MatchResult::group).toList();
    PromQuery query = new PromQuery(new ArrayList<>(), new LinkedHashSet<>());
    int next = 0;
    while (next < tokens.size()) {
      next = query.read(tokens, next);
    }
    return query;
  }

  /** Reads what begins with a token, and returns the index of the token after it. */
  private int read(List<String> tokens, int index) {
    String token = tokens.get(index);
    String next = index + 1 < tokens.size() ? tokens.get(index + 1) : "";
    if (LABEL_LISTS.contains(token) && next.equals("(")) {
      int end = index + 2;
      for (; !tokens.get(end).equals(")"); end++) {
        if (!tokens.get(end).equals(",")) {
          labels.add(tokens.get(end));
        }
      }
      return end + 1;
    }
    boolean isFunction = next.equals("(") || next.equals("by") || next.equals("without");
    if (!token.matches("[A-Za-z_:].*") || OPERATORS.contains(token) || isFunction) {
      return index + 1;
    }
    Map<String, String> matchers = new LinkedHashMap<>();
    selectors.add(new Selector(token, matchers));
    if (!next.equals("{")) {
      return index + 1;
    }
    int end = index + 2;
    while (!tokens.get(end).equals("}")) {
      String pattern = tokens.get(end + 2);
      matchers.put(tokens.get(end), pattern.substring(1, pattern.length() - 1));
      end += tokens.get(end + 3).equals(",") ? 4 : 3;
    }
    return end + 1;
  }
}
