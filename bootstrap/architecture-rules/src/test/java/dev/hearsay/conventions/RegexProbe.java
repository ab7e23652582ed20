// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.conventions;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks for long inputs that make a regular expression recurse or take more than linear time.
 *
 * <p>The probe generates short texts that the expression accepts or could still accept, repeats
 * each part of them many times, and counts character reads and stack frames, so the result does not
 * depend on the machine's speed. It is a heuristic search, not a proof.
 */
final class RegexProbe {
  private static final Pattern WORD = Pattern.compile("[\\w -]{2,}");

  /** Members of the usual character classes. */
  private static final String CHARACTERS = "aA01 \n\t.-\u00a0\u0000";

  private static final int SAMPLES = 8;
  private static final int TOKENS_PER_SAMPLE = 10;
  private static final int TOKENS_PER_PART = 4;

  /** A cheap first run. It also flags bounded repetitions such as {@code {1,127}}. */
  private static final int FEW = 60;

  /** Confirms what the first run flagged. */
  private static final int MANY = 3_000;

  private final Pattern pattern;
  private final boolean searches;

  /**
   * Creates a probe.
   *
   * @param searches whether the expression is tried at every position, as by {@link Matcher#find()}
   */
  RegexProbe(Pattern pattern, boolean searches) {
    this.pattern = pattern;
    this.searches = searches;
  }

  /** An input with a repeated part. */
  private record Shape(String prefix, String part, String suffix) {
    String text(int repetitions) {
      return prefix + part.repeat(repetitions) + suffix;
    }

    @Override
    public String toString() {
      return "'%s' + '%s' * n + '%s'"
          .formatted(prefix, part, suffix)
          .replace("\n", "\\n")
          .replace("\0", "\\0");
    }
  }

  /** Describes the first expensive input found, if any. */
  Optional<String> problem() {
    return shapes().stream()
        .filter(shape -> problem(shape, FEW).isPresent())
        .flatMap(shape -> problem(shape, MANY).map(problem -> problem + " on " + shape).stream())
        .findFirst();
  }

  private Optional<String> problem(Shape shape, int repetitions) {
    MeteredText text = new MeteredText(shape, repetitions);
    Matcher matcher = pattern.matcher(text);
    try {
      var _ = searches ? matcher.results().count() > 0 : matcher.matches();
      return Optional.empty();
    } catch (TooManyReads e) {
      return Optional.of("backtracks");
    } catch (StackOverflowError e) {
      return Optional.of("recurses");
    }
  }

  private Set<Shape> shapes() {
    List<String> tokens = tokens();
    Set<Shape> shapes = new LinkedHashSet<>();
    Random random = new Random(1);
    for (int i = 0; i < SAMPLES; i++) {
      List<String> sample = sample(tokens, random);
      for (int from = 0; from < sample.size(); from++) {
        String prefix = String.join("", sample.subList(0, from));
        for (int to = from + 1; to <= Math.min(sample.size(), from + TOKENS_PER_PART); to++) {
          shapes.add(new Shape(prefix, String.join("", sample.subList(from, to)), "!\n!"));
        }
      }
    }
    for (String token : tokens) {
      shapes.add(new Shape("", token, ""));
      shapes.add(new Shape("", token, "!\n!"));
    }
    return shapes;
  }

  /** The characters and words of the expression itself, and some common characters. */
  private List<String> tokens() {
    Set<String> tokens = new LinkedHashSet<>();
    (CHARACTERS + pattern.pattern()).codePoints().forEach(c -> tokens.add(Character.toString(c)));
    WORD.matcher(pattern.pattern()).results().map(MatchResult::group).forEach(tokens::add);
    return List.copyOf(tokens);
  }

  /** Appends random tokens for as long as the text can still become a match. */
  private List<String> sample(List<String> tokens, Random random) {
    List<String> sample = new ArrayList<>();
    while (sample.size() < TOKENS_PER_SAMPLE) {
      String text = String.join("", sample);
      List<String> next = tokens.stream().filter(token -> canMatch(text + token)).toList();
      // prefer punctuation, which is rare among the tokens but gives a text its structure
      List<String> marks = next.stream().filter(RegexProbe::isPunctuation).toList();
      List<String> choice = !marks.isEmpty() && random.nextInt(3) == 0 ? marks : next;
      if (choice.isEmpty()) {
        break;
      }
      sample.add(choice.get(random.nextInt(choice.size())));
    }
    return sample;
  }

  private static boolean isPunctuation(String token) {
    return token.chars().noneMatch(Character::isLetterOrDigit);
  }

  @SuppressWarnings("JdkObsolete") // only hitEnd tells whether more input could match
  private boolean canMatch(String prefix) {
    Matcher matcher = pattern.matcher(prefix);
    return matcher.matches() || matcher.hitEnd();
  }

  /** Aborts a match whose reads per character or stack depth grow with the repetitions. */
  private static final class MeteredText implements CharSequence {
    private final String text;
    private final int repetitions;
    private final int lastRepeated;
    private boolean depthChecked;
    private long readsLeft;

    MeteredText(Shape shape, int repetitions) {
      this.text = shape.text(repetitions);
      this.repetitions = repetitions;
      this.lastRepeated = text.length() - shape.suffix().length() - 1;
      this.readsLeft = (long) text.length() * repetitions / 8;
    }

    @Override
    public char charAt(int index) {
      if (--readsLeft < 0) {
        throw new TooManyReads();
      }
      if (index == lastRepeated && !depthChecked) {
        depthChecked = true;
        if (matcherFrames() >= repetitions) {
          throw new StackOverflowError("one frame per repetition");
        }
      }
      return text.charAt(index);
    }

    private static long matcherFrames() {
      return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
          .walk(frames -> frames.takeWhile(f -> f.getDeclaringClass() != RegexProbe.class).count());
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }

  private static final class TooManyReads extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
