// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@EnabledOnOs(
    value = {OS.LINUX, OS.MAC},
    disabledReason = "needs a shell")
class PlayCommandTest {
  private static final Pattern DOCUMENTED_SCENE = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|");

  private Path home;
  private Path jar;
  private Path page;
  private Map<String, String> environment = Map.of();

  @BeforeEach
  void unpackAnArchive(@TempDir Path directory) throws IOException {
    home = Files.createDirectory(directory.resolve("my course #1"));
    jar = home.resolve("lib/lab.jar");
    page =
        Files.copy(
            Repository.file("gossip-testkit/browser/src/main/page/scenes.js"),
            home.resolve("hearsay.html"));
  }

  @Test
  void printsTheUrlAndSucceedsWithoutABrowser() {
    CommandResult result = play();

    assertThat(result.expectSuccess())
        .startsWith("file:///")
        .endsWith("/my%20course%20%231/hearsay.html\n");
    assertThat(result.err()).contains("no browser found");
  }

  @Test
  void findsThePageInACheckoutOnceItIsBuilt() throws IOException {
    jar = home.resolve("bootstrap/target/lib/lab.jar");
    assertThat(play().err()).contains("has no hearsay.html");

    Path target = Files.createDirectories(home.resolve("gossip-testkit/browser/target"));
    Path built = Files.move(page, target.resolve("hearsay.html"));

    assertThat(play().expectSuccess()).isEqualTo(built.toUri() + "\n");
  }

  @Test
  void opensTheSceneInTheFirstInstalledBrowser() throws IOException {
    Path browser = Files.writeString(home.resolve("browser"), "#!/bin/sh\necho \"$1\" >opened\n");
    assertThat(browser.toFile().setExecutable(true)).isTrue();
    environment = Map.of("BROWSER", "/not/installed:" + browser);
    Path redirect = home.resolve("hearsay-scene.html");

    assertThat(play("loss").expectSuccess()).isEqualTo(page.toUri() + "#scene=loss\n");

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(home.resolve("opened")).hasContent(redirect.toUri().toString()));
    assertThat(redirect).content().contains("url=hearsay.html#scene=loss\"");
  }

  @Test
  void succeedsIfTheRedirectCannotBeWritten() throws IOException {
    Files.createDirectory(home.resolve("hearsay-scene.html"));

    assertThat(play("loss").expectSuccess()).endsWith("#scene=loss\n");
  }

  @Test
  void unknownSceneIsAnErrorThatListsTheDocumentedScenes() {
    List<String> documented =
        DOCUMENTED_SCENE
            .matcher(Repository.read("docs/howto/play.md"))
            .results()
            .map(row -> row.group(1))
            .toList();

    CommandResult result = play("los");

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.out()).isEmpty();
    String message = result.err().lines().findFirst().orElseThrow();
    assertThat(message.replace("unknown scene 'los'; the scenes are ", "").split(", ", -1))
        .containsExactlyInAnyOrderElementsOf(documented);
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, DISPLAY, :0, xdg-open file:///a.html",
    "Linux, WAYLAND_DISPLAY, wayland-0, xdg-open file:///a.html",
    "Linux, WSL_DISTRO_NAME, Debian, explorer.exe a.html",
    "Linux, BROWSER, firefox --new-window, firefox --new-window file:///a.html",
    "Linux, BROWSER, chromium --app=%s, chromium --app=file:///a.html",
    "Mac OS X, BROWSER, '', open file:///a.html",
    "Windows 11, DISPLAY, '', explorer.exe a.html"
  })
  void choosesTheCommandForThePlatform(
      String system, String variable, String value, String command) {
    assertThat(new BrowserLauncher(system, Map.of(variable, value)).commands(Path.of("/a.html")))
        .containsExactly(List.of(command.split(" ", -1)));
  }

  private CommandResult play(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        new CommandLine(new PlayCommand(jar, new BrowserLauncher("Linux", environment)))
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(args);
    return new CommandResult(exitCode, out.toString(), err.toString());
  }
}
