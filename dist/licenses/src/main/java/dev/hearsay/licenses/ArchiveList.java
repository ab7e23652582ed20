// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Lists what the release archives bundle: the program, the WebSocket plugin and the browser page.
 * Usage: {@code ArchiveList CHECKOUT DIRECTORY}. The page is also distributed alone, so it must
 * credit its components itself.
 */
public final class ArchiveList {
  private static final String PAGE = "hearsay.html";

  private ArchiveList() {}

  /** Writes the list into the directory. */
  public static void main(String[] args) throws IOException {
    Path checkout = Path.of(args[0]);
    ThirdPartyList list = new ThirdPartyList(Component.all());
    for (BundledJar jar : BundledJar.ofProgram(checkout.resolve("bootstrap/target"))) {
      list.add(jar);
    }
    try (Stream<Path> plugin =
        Files.list(checkout.resolve("extensions/adapter-websocket/target/plugin"))) {
      for (Path jar : plugin.sorted().toList()) {
        list.add(BundledJar.read("optional/websocket/" + jar.getFileName(), jar));
      }
    }
    addPage(list, checkout.resolve("gossip-testkit/browser/target"));
    list.writeTo(Path.of(args[1]));
  }

  private static void addPage(ThirdPartyList list, Path built) throws IOException {
    String page = Files.readString(built.resolve(PAGE));
    for (String library : Files.readAllLines(built.resolve("nodes/libraries.txt"))) {
      for (Component component : list.add(BundledJar.compiledInto(PAGE, library))) {
        if (!Stream.of(component.name(), component.license(), component.holder())
            .allMatch(page::contains)) {
          list.addProblem(
              PAGE + " does not credit " + component.name() + "; update its credits.txt");
        }
      }
    }
  }
}
