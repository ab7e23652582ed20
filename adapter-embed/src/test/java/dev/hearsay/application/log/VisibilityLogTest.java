// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.channel.Visibility;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.LogCapture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VisibilityLogTest {
  private final LogCapture lines = new LogCapture("hearsay.node");
  private final VisibilityLog log = new VisibilityLog();

  @AfterEach
  void stopCapturing() {
    lines.close();
  }

  private void update(String channel, Visibility... visibilities) {
    Stream.of(visibilities).forEach(visibility -> log.update(ChannelId.of(channel), visibility));
  }

  @Test
  void networksWithoutFabricPeersLogNothing() {
    update("one", Visibility.HIDDEN, Visibility.INTERNAL, Visibility.LISTED);

    assertThat(lines.lines()).isEmpty();
  }

  @Test
  void eachChangeIsLoggedOncePerChannel() {
    update("one", Visibility.HIDDEN_FROM_FABRIC, Visibility.LISTED_FOR_CATCH_UP);
    update("two", Visibility.LISTED_FOR_EARLIER_VERSIONS);
    update("one", Visibility.LISTED_FOR_CATCH_UP, Visibility.HIDDEN_AFTER_FAILED_CATCH_UP);

    assertThat(lines.lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("INFO channel one").contains("requiredPeerCount"),
            line -> assertThat(line).startsWith("WARN channel one: temporarily listed"),
            line -> assertThat(line).startsWith("INFO channel two: listed"),
            line -> assertThat(line).startsWith("WARN channel one").contains("state.enabled"));
  }
}
