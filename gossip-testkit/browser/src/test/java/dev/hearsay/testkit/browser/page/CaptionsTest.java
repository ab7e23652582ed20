// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every caption follows from the trace, whatever the user has changed. The experiments and the
 * claims are in {@code src/test/page}.
 */
@WithChromium
@Tag("slow")
class CaptionsTest {
  private static final List<Path> FOLDERS =
      List.of(
          Path.of("src/test/page"),
          Path.of("src/main/page"),
          Path.of("../../peer/adapter-http/src/main/resources/dev/hearsay/http/map"),
          Path.of("target/nodes"));

  private static Chromium page;

  @BeforeAll
  static void loadTheExperiments() throws IOException {
    PageFiles files = PageFiles.in(FOLDERS);
    page = new Chromium();
    page.open(URI.create("about:blank"));
    page.evaluate(files.text("nodes.js") + ";0");
    page.evaluate(ModuleBundle.of("experiments.js", files) + "0");
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    page.close();
  }

  /** The seed also selects the scene, so each of the ten scenes is played three times. */
  static IntStream seeds() {
    return IntStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void captionsFollowFromTheTrace(int seed) {
    assertThat(page.evaluate("experiment(%s).faults".formatted(seed))).isEqualTo(List.of());
  }
}
