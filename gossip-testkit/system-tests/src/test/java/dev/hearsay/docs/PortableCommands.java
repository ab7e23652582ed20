// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import dev.hearsay.docs.MarkdownPage.CodeBlock;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the commands on a page that bash, zsh and PowerShell 5.1 or newer do not read alike. */
final class PortableCommands {
  private static final Set<String> SHELLS = Set.of("sh", "bash", "zsh", "shell", "console");
  private static final String UNIX_TOOLS = "awk|chmod|curl|grep|jq|sed|sudo|touch|wget|xargs";

  /** Tells commands from output and other code, where no language is specified. */
  private static final Predicate<String> IS_COMMAND =
      Pattern.compile(
              "^(\\w+=\\S+ )*(\\./\\S+|\\.ci/\\S+|(\\S+/)?(hearsay|handout)|\\S+/(check|run)"
                  + "|mvn|gradle|java|javac|git|docker|podman|kubectl|helm"
                  + "|cat|cd|cp|echo|export|mkdir|mv|rm|tar|"
                  + UNIX_TOOLS
                  + ") ")
          .asPredicate();

  private static final Pattern QUOTED_WORD = Pattern.compile("(?<= )\"[^\"]+\"(?= |$)");
  private static final Pattern EXPORT =
      Pattern.compile("export \\w+=\"[^#=]*\"|export \\w+=\"[^\"]*\"");
  private static final Pattern POWERSHELL_VARIABLE = Pattern.compile("\\$env:\\w+ = \"[^\"]*\"");

  /** The syntax that at least one shell rejects or reads differently. */
  enum Rule {
    COMMENT(
        Scope.UNQUOTED, "#", "zsh has no comments at the prompt, so explain the command in prose"),
    BACKSLASH(Scope.ANYWHERE, "\\\\", "use one line, and forward slashes"),
    OPERATOR(Scope.UNQUOTED, "[&|;<>]", "use one command per line, without pipes or redirection"),
    EXPANSION(Scope.ANYWHERE, "[$`!]", "write the value itself"),
    ASSIGNMENT(Scope.ANYWHERE, "^(export |\\w+=)", "use export NAME=\"value\" on its own line"),
    QUOTES(Scope.UNQUOTED, "['\"]", "put double quotes around a whole, nonempty argument"),
    PUNCTUATION(Scope.UNQUOTED, "[,@(){}]", "put the argument in double quotes"),
    DOTTED_OPTION(
        Scope.UNQUOTED, " -\\w\\S*\\.", "PowerShell splits this option unless it is quoted"),
    GLOB(
        Scope.UNQUOTED,
        "^(?!cp ).*[*?\\[]",
        "PowerShell expands wildcards for cp, but not for programs"),
    TILDE(Scope.UNQUOTED, "[ =]~", "PowerShell does not expand ~ for programs"),
    CMD_OPERATOR(
        Scope.ANYWHERE,
        " \"[^\" ]*[&|<>^][^\" ]*\"",
        "cmd.exe gets this argument without quotes unless it contains a space"),
    FILE_COMMAND(
        Scope.UNQUOTED,
        "^(?=(cp|mv|rm|mkdir) )(?!(cp( -r)?|mv)( [^- ]\\S*){2}$|(rm( -r)?|mkdir) [^- ]\\S*$)",
        "in PowerShell, this command takes one file at a time, and no option except -r"),
    UNIX_TOOL(
        Scope.ANYWHERE, "^(" + UNIX_TOOLS + ") ", "PowerShell lacks this program, or redefines it");

    private final Scope scope;
    private final Pattern syntax;
    private final String advice;

    Rule(Scope scope, String syntax, String advice) {
      this.scope = scope;
      this.syntax = Pattern.compile(syntax);
      this.advice = advice;
    }

    private boolean rejects(String command) {
      String text =
          scope == Scope.ANYWHERE ? command : QUOTED_WORD.matcher(command).replaceAll("word");
      return syntax.matcher(text).find();
    }
  }

  /** Whether a rule also applies inside double quotes. */
  private enum Scope {
    ANYWHERE,
    UNQUOTED
  }

  private PortableCommands() {}

  /** Returns the commands that all shells share, which excludes setting environment variables. */
  static List<String> on(MarkdownPage page) {
    // Inline code such as "hearsay log [LEVEL]" has placeholders for optional arguments.
    Stream<String> inline =
        page.inlineCode().stream()
            .filter(IS_COMMAND)
            .map(code -> code.replaceAll("\\[([A-Z]+)]", "$1"));
    return Stream.concat(shellLines(page).filter(EXPORT.asMatchPredicate().negate()), inline)
        .toList();
  }

  /** Returns one line for each problem on the page. */
  static List<String> problems(MarkdownPage page) {
    return Stream.concat(
            on(page).stream().flatMap(PortableCommands::brokenRules), secondFormProblems(page))
        .toList();
  }

  private static Stream<String> brokenRules(String command) {
    return Stream.of(Rule.values())
        .filter(rule -> rule.rejects(command))
        .map(rule -> "%s (%s): %s".formatted(rule, rule.advice, command));
  }

  private static Stream<String> secondFormProblems(MarkdownPage page) {
    List<String> powershell = lines(page, block -> block.language().equals("powershell")).toList();
    return Stream.concat(
        powershell.stream()
            .filter(POWERSHELL_VARIABLE.asMatchPredicate().negate())
            .map(line -> "a PowerShell block may only set environment variables: " + line),
        shellLines(page)
            .filter(EXPORT.asMatchPredicate())
            .map(line -> "$env:" + line.substring("export ".length(), line.indexOf('=')))
            .filter(variable -> powershell.stream().noneMatch(line -> line.contains(variable)))
            .map(variable -> "no PowerShell block has " + variable));
  }

  private static Stream<String> shellLines(MarkdownPage page) {
    return lines(
        page,
        block ->
            SHELLS.contains(block.language())
                || (block.language().isEmpty() && block.lines().stream().anyMatch(IS_COMMAND)));
  }

  private static Stream<String> lines(MarkdownPage page, Predicate<CodeBlock> wanted) {
    return page.blocks().stream()
        .filter(wanted)
        .flatMap(block -> block.lines().stream())
        .filter(line -> !line.isEmpty());
  }
}
