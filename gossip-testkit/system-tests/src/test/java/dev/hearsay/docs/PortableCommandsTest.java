// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.conventions.SourceTree;
import dev.hearsay.docs.PortableCommands.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every documented command can be pasted into bash, zsh and PowerShell. */
class PortableCommandsTest {
  private static final Set<String> LINUX_PAGES =
      Set.of(
          "docs/howto/kubernetes.md",
          "docs/howto/manage-channels.md",
          "docs/howto/run-a-node.md",
          "docs/reference/configuration.md");

  /** The only section of {@code docs/testing.md} whose commands need a Linux shell. */
  private static final String LINUX_SECTION = "(?s)\n### Install Fabric\n.*?(?=\n##)";

  @Test
  void everyDocumentedCommandIsPortable() throws IOException {
    List<String> names = pagesBelow(Repository.ROOT);
    assertThat(names).containsAll(LINUX_PAGES);
    names.removeAll(LINUX_PAGES);

    List<String> commands = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (String name : names) {
      MarkdownPage page = new MarkdownPage(Repository.read(name).replaceFirst(LINUX_SECTION, ""));
      commands.addAll(PortableCommands.on(page));
      PortableCommands.problems(page).forEach(problem -> problems.add(name + ": " + problem));
    }

    assertThat(commands).hasSizeGreaterThan(200);
    assertThat(problems).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void everyRuleRejectsItsBadCommands(Rule rule) {
    assertThat(badCommands(rule))
        .allSatisfy(command ->
            assertThat(problems(block("sh", command)))
                .anyMatch(line -> line.startsWith(rule.name())));
  }

  private static List<String> badCommands(Rule rule) {
    return switch (rule) {
      case COMMENT -> List.of("./hearsay demo # six nodes", "# Build first.");
      case BACKSLASH -> List.of("./hearsay demo \\\n  --web", "cd docs\\course");
      case OPERATOR -> List.of("cd a && mvn test", "echo a > b", "cat <<EOF", "a | b", "a; b");
      case EXPANSION -> List.of("docker rm $(docker ps -q)", "cd \"$DIR\"", "mvn \"-P!full\"");
      case ASSIGNMENT -> List.of("A=b ./hearsay demo", "export A=\"b\" C=\"d\"");
      case QUOTES -> List.of("mvn -Dtest='A'", "mvn -Dtest=\"A\"", "./check \"\"", "./check \"1");
      case PUNCTUATION -> List.of("mvn -pl a,b", "java @options", "configure() {");
      case DOTTED_OPTION -> List.of("mvn -Dmaven.test.skip=true package", "mvn -Dfolder=../a");
      case GLOB -> List.of("javac *.java", "mvn -Dtest=Member*");
      case TILDE -> List.of("java -jar ~/hearsay.jar");
      case CMD_OPERATOR -> List.of("./hearsay simulate --script \"seed=7&3s=heal\"");
      case FILE_COMMAND -> List.of("rm -r a b", "rm -rf a", "cp a b c", "mkdir a b");
      case UNIX_TOOL -> List.of("curl localhost", "grep WARN node.log");
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mvn -B \"-Da.b=c\" \"-Dtest=A#b*\" verify",
        "./hearsay simulate --script \"seed=7& 3s=heal\"",
        "cp -r a \"b c\"",
        "cp a/*.java b",
        "rm -r a"
      })
  void portableCommandIsAccepted(String command) {
    assertThat(problems(block("sh", command))).isEmpty();
  }

  @Test
  void commandsAreFoundInBlocksProseAndTablesButNotInOutput() {
    String bad = "mvn -Da.b=c";

    assertThat(
            List.of(
                block("", bad),
                block("console", bad),
                block("sh first", bad),
                "Run `mvn\n-Da.b=c`.",
                "| Build | `A=b mvn test` |"))
        .allSatisfy(page -> assertThat(problems(page)).hasSize(1));
    assertThat(problems(block("text", bad) + block("", "block #1") + "`start()`")).isEmpty();
  }

  @Test
  void onlyAnEnvironmentVariableHasASecondForm() {
    String export = block("sh", "export A=\"$PWD\"");

    assertThat(problems(export + block("powershell", "$env:A = \"$PWD\""))).isEmpty();
    assertThat(problems(export)).containsExactly("no PowerShell block has $env:A");
    assertThat(problems(block("powershell", "mvn verify"))).hasSize(1);
  }

  private static String block(String language, String text) {
    return "```" + language + "\n" + text + "\n```\n";
  }

  private static List<String> problems(String page) {
    return PortableCommands.problems(new MarkdownPage(page));
  }

  /** Skips build output, downloads, and hidden directories such as {@code .ci}. */
  private static List<String> pagesBelow(Path directory) throws IOException {
    List<String> pages = new ArrayList<>();
    try (var files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String name = directory.relativize(file).toString();
        if (name.endsWith(".md")) {
          pages.add(SourceTree.unixPath(Repository.ROOT.relativize(file)));
        } else if (Files.isDirectory(file) && !name.matches("target|node_modules|\\..*")) {
          pages.addAll(pagesBelow(file));
        }
      }
    }
    return pages;
  }
}
