// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.play;

import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code hearsay play} command. In a checkout, the launcher builds the page first. */
@Command(
    name = "play",
    description =
        "Opens hearsay.html, a simulated network that runs in your browser, and prints its URL."
            + " Set BROWSER to choose the browser.")
public final class PlayCommand extends BaseCommand {
  /** The page's path in the release archive, relative to the directory of the libraries. */
  private static final String IN_ARCHIVE = "../hearsay.html";

  private static final String IN_CHECKOUT = "../../../gossip-testkit/browser/target/hearsay.html";

  /** A scene's name in {@code scenes.js}, which the page includes. */
  private static final Pattern SCENE = Pattern.compile("(?m)^    id: \"([a-z-]{1,40})\",$");

  private final Path jar;
  private final BrowserLauncher browser;

  @Parameters(
      arity = "0..1",
      paramLabel = "SCENE",
      description = "the scene to play, such as publish, partition, or heartbeat")
  private @Nullable String scene;

  /** Creates the command for this installation of Hearsay. */
  public PlayCommand() throws URISyntaxException {
    this(
        Path.of(PlayCommand.class.getProtectionDomain().getCodeSource().getLocation().toURI()),
        new BrowserLauncher(System.getProperty("os.name"), System.getenv()));
  }

  PlayCommand(Path jar, BrowserLauncher browser) {
    this.jar = jar;
    this.browser = browser;
  }

  @Override
  public Integer call() throws IOException {
    Path page = findPage();
    if (scene != null) {
      checkScene(page, scene);
    }
    stdout().println(page.toUri() + (scene == null ? "" : "#scene=" + scene));
    stdout().flush();
    stderr()
        .println(
            browser
                .open(scene == null ? page : redirectTo(page, scene))
                .map(
                    program -> "started " + program + "; if no page appears, open the URL yourself")
                .orElse(
                    "no browser found; open the URL yourself, or copy the file to another"
                        + " computer"));
    return ExitCodes.SUCCESS;
  }

  private Path findPage() {
    return Stream.of(IN_ARCHIVE, IN_CHECKOUT)
        .map(path -> jar.resolveSibling(path).normalize())
        .filter(Files::isRegularFile)
        .findFirst()
        .orElseThrow(() ->
            usageError(
                "this installation has no hearsay.html: run ./hearsay play in a checkout or in"
                    + " the release archive"));
  }

  private void checkScene(Path page, String name) throws IOException {
    List<String> scenes =
        SCENE.matcher(Files.readString(page)).results().map(match -> match.group(1)).toList();
    if (!scenes.contains(name)) {
      throw usageError("unknown scene '" + name + "'; the scenes are " + String.join(", ", scenes));
    }
  }

  /**
   * Writes a file that redirects to a scene, because desktop launchers may drop the fragment of a
   * file URL. The file is next to the page, because sandboxed browsers cannot read {@code /tmp}.
   */
  private Path redirectTo(Path page, String name) {
    try {
      return Files.writeString(
          page.resolveSibling("hearsay-scene.html"),
          "<!DOCTYPE html><meta http-equiv=\"refresh\" content=\"0; url=hearsay.html#scene=%s\">\n"
              .formatted(name));
    } catch (IOException readOnly) {
      stderr().println("cannot write to " + page.getParent() + "; select the scene on the page");
      return page;
    }
  }
}
