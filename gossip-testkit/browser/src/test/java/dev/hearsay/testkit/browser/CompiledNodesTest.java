// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithChromium
@Tag("slow")
final class CompiledNodesTest {

  private static final int MILLIS = 2_500;

  @Test
  void nodesInAPageDoTheSameAsOnTheJvm() {
    assertSameRuns(LongStream.rangeClosed(1, 8));
  }

  @Test
  @Tag("nightly")
  void nodesInAPageDoTheSameForMoreSeeds() {
    assertSameRuns(LongStream.rangeClosed(9, 30));
  }

  /** The state has a hash over everything that the nodes have received. */
  private static void assertSameRuns(LongStream seeds) {
    List<String> scripts = seeds.mapToObj(RandomScripts::of).toList();
    CompletableFuture<List<String>> compiled =
        CompletableFuture.supplyAsync(() -> runsOfPage(scripts));
    List<String> expected =
        scripts.stream()
            .map(script -> Nodes.open(script) + Nodes.run(MILLIS) + Nodes.state() + Nodes.events())
            .toList();

    assertThat(compiled.join()).isEqualTo(expected).doesNotHaveDuplicates();
  }

  /** The page is opened from disk. */
  private static List<String> runsOfPage(List<String> scripts) {
    try (Chromium page = new Chromium()) {
      page.open(Path.of("target/hearsay.html").toUri());
      return scripts.stream().map(script -> run(script, page)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String run(String script, Chromium page) {
    return String.valueOf(
        page.evaluate(
            "nodes.open('%s') + nodes.run(%s) + nodes.state() + nodes.events()"
                .formatted(script, MILLIS)));
  }
}
