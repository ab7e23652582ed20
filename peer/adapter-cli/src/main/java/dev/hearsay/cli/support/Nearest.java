// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A helper that finds the candidate most similar to a misspelled word. */
public final class Nearest {
  /** Longer words are truncated to this length to limit the cost of comparing them. */
  private static final int MAX_LENGTH = 100;

  private Nearest() {}

  /**
   * Returns the candidate with the smallest case-insensitive Levenshtein distance to {@code word}.
   * In a tie, the first candidate wins.
   *
   * @throws IllegalArgumentException if there are no candidates
   */
  public static String to(String word, Collection<String> candidates) {
    String start = word.substring(0, Math.min(word.length(), MAX_LENGTH));
    return candidates.stream()
        .map(candidate -> Map.entry(candidate, distance(start, candidate)))
        .min(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElseThrow(() -> new IllegalArgumentException("no candidate for '" + word + "'"));
  }

  /**
   * Works like {@link #to}, but returns empty if every candidate is more than {@code edits} edits
   * away.
   */
  public static Optional<String> within(int edits, String word, Collection<String> candidates) {
    List<String> close =
        candidates.stream()
            .filter(candidate -> Math.abs(candidate.length() - word.length()) <= edits)
            .filter(candidate -> distance(word, candidate) <= edits)
            .toList();
    return close.isEmpty() ? Optional.empty() : Optional.of(to(word, close));
  }

  /** Returns the case-insensitive Levenshtein distance. */
  static int distance(String left, String right) {
    String from = left.toLowerCase(Locale.ROOT);
    String to = right.toLowerCase(Locale.ROOT);
    int[] row = new int[to.length() + 1];
    Arrays.setAll(row, j -> j);
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
