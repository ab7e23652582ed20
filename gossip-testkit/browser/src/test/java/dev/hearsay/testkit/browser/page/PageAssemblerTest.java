// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithChromium
@Tag("slow")
final class PageAssemblerTest {

  /** Characters with a meaning in URLs, JSON, HTML and regular expressions. */
  private static final String TEXT = "100% #1 'a' &amp; </script> <!-- \\n ä → $1 ${2}?";

  @TempDir private Path own;
  @TempDir private Path shared;
  @TempDir private Path target;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(
        own.resolve("index.html"),
        """
        <!DOCTYPE html>
        <html lang="en">
        <head>
          <meta charset="utf-8">
          <link rel="icon" href="map/icon.svg">
          <link rel="stylesheet" href="map/page.css">
        </head>
        <body>
          <p id="text"></p>
          <pre data-src="credits.txt"></pre>
          <script src="nodes.js"></script>
          <script type="module" src="map/main.js"></script>
        </body>
        </html>
        """);
    Files.writeString(
        own.resolve("main.js"),
        """
        import { text } from "./text.js";

        document.getElementById("text").textContent = text + fromScript;
        """);
    Files.writeString(own.resolve("text.js"), "export const text = \"" + TEXT + "\";\n");
    Files.writeString(shared.resolve("text.js"), "export const text = \"of the other folder\";\n");
    Files.writeString(own.resolve("credits.txt"), TEXT);
    Files.writeString(shared.resolve("page.css"), "p { white-space: pre; }\n");
    Files.writeString(shared.resolve("icon.svg"), "<svg xmlns=\"http://www.w3.org/2000/svg\"/>\n");
    Files.writeString(shared.resolve("nodes.js"), "const fromScript = \"" + TEXT + "\";");
  }

  private Path assemble() throws IOException {
    Path page = target.resolve("page.html");
    PageAssembler.main(new String[] {page.toString(), own.toString(), shared.toString()});
    return page;
  }

  @Test
  void pageFromDiskNeedsNoOtherFile() throws IOException {
    Path page = assemble();

    try (Chromium browser = new Chromium()) {
      browser.open(page.toUri());

      String text = TEXT.replace("\\n", "\n");
      assertThat(browser.evaluate("document.getElementById('text').textContent"))
          .isEqualTo(text + text);
      assertThat(browser.evaluate("document.querySelector('pre').textContent")).isEqualTo(TEXT);
      assertThat(browser.loaded())
          .allMatch(
              address -> address.startsWith("data:") || address.equals(page.toUri().toString()));
      assertThat(browser.exceptions()).isEmpty();
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void moduleSyntaxThatCannotBeBundledFailsTheBuild() throws IOException {
    Files.writeString(own.resolve("text.js"), "export default 1;\n");

    assertThatThrownBy(this::assemble).hasMessageContainingAll("text.js", "export default");
  }

  @Test
  void circularImportFailsTheBuild() throws IOException {
    Files.writeString(own.resolve("text.js"), "import { main } from \"./main.js\";\n");

    assertThatThrownBy(this::assemble).hasMessageContaining("main.js imports itself");
  }

  @Test
  void missingFileIsNamed() throws IOException {
    Files.delete(shared.resolve("page.css"));

    assertThatThrownBy(this::assemble).hasMessageContaining("page.css");
  }
}
