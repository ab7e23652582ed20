// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

  /** The scenes' own runs, and runs that random experiments rarely reach, with their endings. */
  private static final Map<String, String> LAST_CAPTIONS = new LinkedHashMap<>();

  private static Chromium page;

  static {
    LAST_CAPTIONS.put("scene=publish", "exactly one copy");
    LAST_CAPTIONS.put("scene=epidemic", "A tree needs only 7");
    LAST_CAPTIONS.put("scene=loss", "were lost");
    LAST_CAPTIONS.put("scene=relay", "took over");
    LAST_CAPTIONS.put("scene=partition", "had to reconnect");
    LAST_CAPTIONS.put("scene=large", "all nodes upload parts");
    LAST_CAPTIONS.put("scene=organizations", "from the orderer");
    LAST_CAPTIONS.put("scene=heartbeat", "had sent 24 copies.");
    LAST_CAPTIONS.put("scene=timeout", "lost heartbeats caused");
    LAST_CAPTIONS.put("scene=forgery", "All 7 recipients rejected it");
    LAST_CAPTIONS.put(
        "0s=fanout:1&3s=loss:0&scene=timeout", "a false positive. A longer timeout is safer");
    LAST_CAPTIONS.put("3s=delay:2s&scene=heartbeat", "still in flight");
    LAST_CAPTIONS.put("0s=nodes:4&3s=delay:2s&scene=large", "has not occurred");
    LAST_CAPTIONS.put("0s=nodes:4&3s=delay:2s&scene=partition", "has not occurred");
    LAST_CAPTIONS.put(
        "3s=publish:org1-peer0&3.12s=cut:org1-peer3&3.64s=publish:org1-peer3&3.84s=stop:org1-peer3&4.04s=heal",
        "org1-peer3 is stopped. No running node has block 2.");
    LAST_CAPTIONS.put(
        "0s=nodes:3&3s=cut:org1-peer2&4s=publish:org1-peer2", "Only org1-peer2 has block 1.");
    LAST_CAPTIONS.put(
        "0s=nodes:2&3s=stop:org1-peer0&4s=stop:org1-peer1", "No other node is running.");
    LAST_CAPTIONS.put(
        "0s=nodes:2&3s=stop:org1-peer0&4s=pause:org1-peer1", "No other node is running.");
    LAST_CAPTIONS.put(
        "0s=nodes:2&3s=pause:org1-peer0&4s=stop:org1-peer1", "Every other running node is paused.");
    LAST_CAPTIONS.put("0s=nodes:3&3s=loss:0&scene=loss", "loses no messages");
    LAST_CAPTIONS.put("0s=nodes:3&0s=orgs:1&scene=organizations", "only one organization");
    LAST_CAPTIONS.put(
        "0s=nodes:3&3s=size:32&4s=delay:0.1s&5s=bandwidth:20&6s=bandwidth:0&8s=fanout:2",
        "restarts 3 nodes");
    LAST_CAPTIONS.put(
        "0s=nodes:2&3s=publish:org1-peer0&4s=stop:org1-peer0&5s=stop:org1-peer1&7s=fanout:2",
        "No node can reach another one");
    LAST_CAPTIONS.put(
        "0s=nodes:2&3s=cut:org1-peer0,org1-peer1&3.1s=publish:org1-peer0&4s=heal&scene=partition",
        "before the partition healed");
    LAST_CAPTIONS.put("0s=nodes:2&3s=heal", "No partition separates");
    LAST_CAPTIONS.put("4s=forge:org1-peer3", "All 7 recipients rejected it");
    LAST_CAPTIONS.put(
        "0s=orgs:2&0s=nodes:2&3s=pause:org1-peer0&4s=publish:org1-peer0",
        "2 of 4 running nodes have block 1");
  }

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

  @Test
  void everySentenceIsAKnownClaimThatTheTraceBearsOut() {
    playAndCheck(/* timesPerScene= */ 1);
  }

  /** A sentence that no run shows has not been checked, or can be deleted from the claims. */
  @Test
  @Tag("nightly")
  void everyClaimIsMadeInSomeRun() {
    playAndCheck(/* timesPerScene= */ 3);

    assertThat(page.evaluate("unusedClaims()")).isEqualTo(List.of());
  }

  private static void playAndCheck(int timesPerScene) {
    // The seed also selects one of the ten scenes.
    for (int seed = 0; seed < 10 * timesPerScene; seed++) {
      assertThat(page.evaluate("experiment(%s)".formatted(seed))).isEqualTo(List.of());
    }
    LAST_CAPTIONS.forEach((fragment, expected) -> {
      page.evaluate("window.played = play('%s'); 0".formatted(fragment));
      assertThat(page.evaluate("played.faults")).as(fragment).isEqualTo(List.of());
      assertThat(page.evaluate("played.captions")).as(fragment).asString().contains(expected);
    });
  }
}
