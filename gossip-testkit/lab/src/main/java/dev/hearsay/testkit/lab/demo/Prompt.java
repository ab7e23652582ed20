// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.cli.support.Nearest;
import dev.hearsay.testkit.lab.demo.PromptCommand.Empty;
import dev.hearsay.testkit.lab.demo.PromptCommand.Help;
import dev.hearsay.testkit.lab.demo.PromptCommand.Invalid;
import dev.hearsay.testkit.lab.demo.PromptCommand.Kill;
import dev.hearsay.testkit.lab.demo.PromptCommand.Pause;
import dev.hearsay.testkit.lab.demo.PromptCommand.Peers;
import dev.hearsay.testkit.lab.demo.PromptCommand.Publish;
import dev.hearsay.testkit.lab.demo.PromptCommand.Quit;
import dev.hearsay.testkit.lab.demo.PromptCommand.Resume;
import dev.hearsay.testkit.lab.demo.PromptCommand.Start;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Parses the lines typed at the prompt. A node can be specified by name or by row number. */
public final class Prompt {
  /** The help text, with one line per command. */
  public static final List<String> HELP =
      List.of(
          "kill NAME    stops a node without notifying the others; 'start NAME' starts it",
          "pause NAME   makes a node hang, connected but silent; 'resume NAME' resumes it",
          "publish N    publishes N blocks immediately (default: 1)",
          "peers NAME   shows which members a node knows",
          "q            quits the demo",
          "NAME is a node's name or row number. Press Enter to hide this text.");

  private static final List<String> WORDS =
      List.of("kill", "start", "pause", "resume", "publish", "peers", "help", "q");

  private static final int MAX_BLOCKS = 1_000;

  private final List<String> nodes;

  /**
   * Creates a prompt for a network's nodes.
   *
   * @param nodes the names of all nodes in row order, at least one
   */
  public Prompt(List<String> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  /** Parses {@code line}. Returns {@link Invalid} if it is not a command. */
  public PromptCommand parse(String line) {
    String[] words = line.strip().split("\\s+", 3);
    return switch (words[0].toLowerCase(Locale.ROOT)) {
      case "" -> new Empty();
      case "kill", "stop" -> withNode(words, Kill::new);
      case "start" -> withNode(words, Start::new);
      case "pause" -> withNode(words, Pause::new);
      case "resume" -> withNode(words, Resume::new);
      case "publish" -> publish(words);
      case "peers" -> withNode(words, Peers::new);
      case "help", "?" -> new Help();
      case "q", "quit", "exit" -> new Quit();
      default -> new Invalid(unknown(words[0]));
    };
  }

  private String unknown(String word) {
    Optional<String> node = find(word);
    if (node.isPresent()) {
      return "say what to do with %s, for example 'kill %s'".formatted(node.get(), word);
    }
    String nearest = Nearest.to(word, WORDS);
    // Suggest a command only if its first letter matches the input. Otherwise, the input is
    // probably not a typo.
    return nearest.regionMatches(true, 0, word, 0, 1)
        ? "unknown command '%s', did you mean '%s'? 'help' lists all commands"
            .formatted(word, nearest)
        : "unknown command '%s'; type one of %s".formatted(word, String.join(", ", WORDS));
  }

  private static PromptCommand publish(String... words) {
    if (words.length == 1) {
      return new Publish(1);
    }
    int blocks = words[1].matches("\\d{1,4}") ? Integer.parseInt(words[1]) : 0;
    return words.length == 2 && blocks >= 1 && blocks <= MAX_BLOCKS
        ? new Publish(blocks)
        : new Invalid(
            "'publish' takes a number from 1 to %s, for example 'publish 10'"
                .formatted(MAX_BLOCKS));
  }

  private PromptCommand withNode(String[] words, Function<String, PromptCommand> command) {
    if (words.length != 2) {
      return new Invalid(
          "'%s' takes one name, for example '%s %s'"
              .formatted(words[0], words[0], nodes.getFirst()));
    }
    return find(words[1]).map(command).orElseGet(() -> new Invalid(noNode(words[1])));
  }

  private String noNode(String name) {
    return name.matches("\\d+")
        ? "there is no node '%s'; the rows are 1 to %s".formatted(name, nodes.size())
        : "there is no node '%s', did you mean '%s'?".formatted(name, Nearest.to(name, nodes));
  }

  private Optional<String> find(String name) {
    if (name.matches("[1-9]\\d{0,5}")) {
      int row = Integer.parseInt(name);
      return row <= nodes.size() ? Optional.of(nodes.get(row - 1)) : Optional.empty();
    }
    return nodes.stream().filter(name::equalsIgnoreCase).findFirst();
  }
}
