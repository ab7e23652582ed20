// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/tutorial.md} as a reader would, but with free ports. The page's steps are:
 *
 * <ul>
 *   <li>An {@code sh} block, which must succeed, and a {@code text} block with its output.
 *   <li>An {@code sh first} block, which keeps running in the terminal named "first", and a {@code
 *       text first} block with lines that must appear there.
 *   <li>The words "type `something`", which apply to the first terminal.
 *   <li>The words "Ctrl-C in the first terminal".
 * </ul>
 */
class TutorialTest {
  private static final String PAGE = Repository.read("docs/tutorial.md");
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Pattern PORT = Pattern.compile("\\b(7051|7061|9444|9445)\\b");
  private static final Pattern STEP =
      Pattern.compile(
          "(?ms)^```(?<language>sh|text) ?(?<terminal>\\w*)\\n(?<block>.+?)^```$"
              + "|[Tt]ype\\s`(?<typed>[^`]+)`"
              + "|Ctrl-C\\sin\\sthe\\s(?<stopped>\\w+)\\sterminal");

  @TempDir private Path directory;
  private final Map<String, PseudoTerminal> terminals = new HashMap<>();
  private final Map<String, String> freePorts = new HashMap<>();
  private Supplier<String> commandOutput = () -> "";

  @AfterEach
  void closeTerminals() {
    terminals.values().forEach(PseudoTerminal::close);
  }

  @Test
  void everyCodeBlockIsAStepOrJava() {
    // HowToPageTest compares the Java code with its source.
    String withoutJava = PAGE.replaceAll("(?ms)^```java$.+?^```$", "");

    assertThat(STEP.matcher(withoutJava).replaceAll(""))
        .doesNotContain("```", "~~~", "\n    ", "<pre");
  }

  @Test
  @Tag("slow")
  @Timeout(900)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the script command of util-linux")
  void commandsPrintTheQuotedOutput() throws IOException {
    Path launcher = writeLauncher();
    Path docs = copyConfigurationFiles();

    for (Matcher step = STEP.matcher(withFreePorts(PAGE)); step.find(); ) {
      if (step.group("typed") != null) {
        terminal("first").type(step.group("typed"));
      } else if (step.group("stopped") != null) {
        terminal(step.group("stopped")).stop();
      } else if (step.group("language").equals("text")) {
        expect(step.group("terminal"), step.group("block"));
      } else if (step.group("terminal").isEmpty()) {
        run(step.group("block"));
      } else {
        start(step.group("terminal"), step.group("block"));
      }
    }

    assertThat(terminals).isNotEmpty();
    terminals.values().forEach(PseudoTerminal::awaitSuccess);
    assertThat(directory)
        .isDirectoryNotContaining(file -> !file.equals(launcher) && !file.equals(docs));
  }

  /** Writes a {@code ./hearsay} that runs the classes under test instead of building them. */
  private Path writeLauncher() throws IOException {
    String java =
        ChildProcess.jvm(Main.class).command().stream()
            .map(word -> word.replace("'", "'\\''"))
            .collect(joining("' '", "'", "'"));
    Path launcher =
        Files.writeString(directory.resolve("hearsay"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    return launcher;
  }

  /** Returns a {@code docs} directory with the files that the reader copies. */
  private Path copyConfigurationFiles() throws IOException {
    Files.createDirectories(directory.resolve("docs/tutorial"));
    for (String file : List.of("docs/tutorial/peer0.yaml", "docs/tutorial/peer1.yaml")) {
      Files.writeString(directory.resolve(file), withFreePorts(Repository.read(file)));
    }
    return directory.resolve("docs");
  }

  private String withFreePorts(String text) {
    return PORT.matcher(text)
        .replaceAll(
            port -> freePorts.computeIfAbsent(port.group(), _ -> String.valueOf(TestPorts.next())));
  }

  private void run(String commands) {
    Supplier<String> shell =
        () -> ChildProcess.of("sh", "-ec", commands).directory(directory).run().expectSuccess();
    String output = shell.get();
    // A node learns about its peers with a delay, so these queries may have to be repeated.
    commandOutput = commands.matches("\\./hearsay (members|why) .*\n") ? shell : () -> output;
  }

  private void start(String name, String command) {
    if (terminals.containsKey(name)) {
      try (PseudoTerminal previous = terminal(name)) {
        previous.awaitSuccess();
      }
    }
    terminals.put(name, new PseudoTerminal(directory, command));
  }

  private void expect(String name, String quoted) {
    Supplier<String> output = name.isEmpty() ? commandOutput : terminal(name)::screen;
    List<String> lines = masked(quoted).stream().filter(line -> !line.equals("…")).toList();
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(masked(output.get())).containsSubsequence(lines));
  }

  private PseudoTerminal terminal(String name) {
    return requireNonNull(terminals.get(name), "nothing runs in the " + name + " terminal");
  }

  private static List<String> masked(String text) {
    return text.lines().map(TutorialTest::mask).toList();
  }

  /** Replaces everything that differs between runs. */
  private static String mask(String line) {
    return line.strip()
        .replaceAll(" +", " ")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
        .replaceAll("\\b[0-9a-f]{12,64}\\b", "ID")
        // The size of a block depends on the lengths of its signatures.
        .replaceAll("\\b2\\d{3} bytes", "SIZE")
        // On a busy machine, a pull can overtake a push.
        .replaceAll("(pushed by|pulled from) ID in [\\d.]+ m?s$", "from ID")
        // The last columns of the demo's table. Only the height is always the same.
        .replaceAll(" \\d+ [\\d.]+ (\\d+) [-\\d.]+ \\d\\d:\\d\\d$", " LINKS RATE $1 DELAY UPTIME");
  }
}
