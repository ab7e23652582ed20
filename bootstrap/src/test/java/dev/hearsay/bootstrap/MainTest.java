// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void runningACommandLeavesGuiceAopToTheApplication() {
    PrintWriter ignored = new PrintWriter(Writer.nullWriter());

    assertThat(Main.run(new String[] {"--version"}, ignored, ignored)).isZero();

    assertThat(System.getProperty("guice_bytecode_gen_option")).isNull();
  }

  @Test
  void versionIsPrinted() {
    assertThat(run("--version")).isZero();
    assertThat(out.toString()).matches("hearsay \\S+( \\(commit [0-9a-f]{7,40}\\))?\\R");
  }

  @Test
  void withoutCommandTheUsageIsPrintedAsAnError() {
    assertThat(run()).isEqualTo(2);
    assertThat(err.toString()).contains("Usage: hearsay");
  }

  @Test
  void folderWithAnExclamationMarkAtItsEndIsRefusedInOneLine(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path jar =
        Files.createDirectory(folder.toRealPath().resolve("brand new!")).resolve("hearsay.jar");
    try (InputStream main = Main.class.getResourceAsStream("Main.class");
        JarOutputStream entries = new JarOutputStream(Files.newOutputStream(jar))) {
      entries.putNextEntry(new JarEntry(Main.class.getName().replace('.', '/') + ".class"));
      Objects.requireNonNull(main).transferTo(entries);
    }

    String classPath = jar + File.pathSeparator + ChildProcess.CLASS_PATH;
    CommandResult result =
        ChildProcess.jvm("-cp", classPath, Main.class.getName(), "--version").run();

    assertThat(result.text().lines())
        .containsExactly(
            "hearsay: Java cannot run " + jar + ": rename the directory whose name ends with !");
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @Test
  void numberOfHttpConnectionsIsLimited() {
    Main.run(new String[] {"--version"}, new PrintWriter(out), new PrintWriter(err));

    assertThat(Integer.getInteger("jdk.httpserver.maxConnections")).isPositive();
  }

  @Test
  void tlsServersOfTheJdkIgnoreTheRequestedHostName() {
    Main.run(new String[] {"--version"}, new PrintWriter(out), new PrintWriter(err));

    assertThat(System.getProperty("jdk.tls.server.disableExtensions")).isEqualTo("server_name");
  }

  @Test
  void everyCommandHasHelp() {
    Set<String> commands = Main.commandLine().getSubcommands().keySet();

    assertThat(commands).contains("node", "demo", "simulate");
    assertThat(commands)
        .allSatisfy(name -> {
          run(name, "--help");
          assertThat(out.toString()).contains("Usage: hearsay " + name);
        });
  }

  @Test
  void helpGroupsAllCommandsAndStartsWithTheDemo() {
    assertThat(run("--help")).isZero();

    assertThat(out.toString())
        .containsSubsequence("Try Hearsay:", "  demo ", "Run a node:", "  node ");
    assertThat(out.toString().lines().filter(line -> line.matches("  [a-z].*")))
        .map(line -> line.strip().split(" ", 2)[0])
        .startsWith("demo")
        .containsExactlyElementsOf(Main.commandLine().getSubcommands().keySet());
  }

  @Test
  void completionScriptCoversTheOtherCommands() {
    assertThat(run("generate-completion")).isZero();
    assertThat(out.toString()).contains("hearsay_demo", "hearsay_channel_join");
  }

  @Test
  void unknownCommandIsWrongUsage() {
    assertThat(run("nodes")).isEqualTo(2);
    assertThat(err.toString()).contains("Unmatched argument").contains("'nodes'");
  }

  @Test
  void algorithmThatNoPluginProvidesIsWrongUsage(@TempDir Path folder) {
    String target = folder.resolve("crypto").toString();

    assertThat(run("crypto", "generate", "--out", target, "--org=Org1MSP:1", "--algorithm=rsa"))
        .isEqualTo(2);
    assertThat(err.toString().lines()).singleElement().asString().contains("rsa");
  }

  @Test
  void similarNameIsSuggestedForAMisspeltOne() {
    run("demo", "--peer", "2");

    assertThat(err.toString()).contains("did you mean --peers");
  }

  private int run(String... args) {
    return Main.commandLine(args)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(args);
  }
}
