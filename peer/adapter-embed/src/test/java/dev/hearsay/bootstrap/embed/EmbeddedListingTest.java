// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.StateInfoFlag;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An embedded node hides from Fabric peers only on request, and only if it has an external
 * endpoint. Endorsements, elections and catch-up in existing networks rely on that.
 */
@Timeout(300)
class EmbeddedListingTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  @ParameterizedTest
  @CsvSource({
    "true,  true,  true",
    "true,  true,  false",
    "true,  false, true",
    "false, true,  true",
    "false, true,  false",
    "false, false, false"
  })
  void nodeHidesOnlyOnRequestAndWithAnExternalEndpoint(
      boolean isExternal, boolean startsListed, boolean hasBlockLog, @TempDir Path directory) {
    SampleChannel channel = SampleChannel.create(directory);
    FeatureSettings features =
        FeatureSettings.defaults().with(values -> values.startsListed = startsListed);
    NodeBuilder builder =
        channel.first().withoutTls().settings(NodeSettings.defaults().with(features));
    if (!isExternal) {
      builder.externalEndpoint("");
    }
    if (hasBlockLog) {
      builder.channel(channel.genesis(), directory.resolve("blocks"), _ -> {});
    } else {
      builder.channel(channel.genesis());
    }

    try (EmbeddedNode node = builder.start()) {
      GossipService service = node.service();
      assertThat(hides(service)).isEqualTo(isExternal && !startsListed);

      service.listInServiceDiscovery(false).toCompletableFuture().join();
      assertThat(hides(service)).isEqualTo(isExternal);

      service.listInServiceDiscovery(true).toCompletableFuture().join();
      assertThat(hides(service)).isFalse();
    }
  }

  private static boolean hides(GossipService node) {
    node.updateChaincodes(List.of(), CHANNEL).toCompletableFuture().join(); // Waits for signing.
    long flags = node.selfChannelInfo(CHANNEL).orElseThrow().message().nonce();
    return StateInfoFlag.HIDDEN.isSetIn(flags);
  }
}
