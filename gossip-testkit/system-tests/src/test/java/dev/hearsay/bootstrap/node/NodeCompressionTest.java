// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.ChannelFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code hearsay.compression} with real nodes. */
class NodeCompressionTest extends NodeFixture {

  /** Only an uncompressed response is passed through to subscribers. */
  @ParameterizedTest
  @CsvSource({"on, false", "off, true"})
  void storedBlockIsSentCompressedUnlessTheSettingIsOff(String setting, boolean isPlain)
      throws IOException, InterruptedException {
    ChannelFile genesis =
        ChannelFile.named(
            "--channel",
            folder.channel("mychannel", folder.firstOrgInChannel()),
            SignatureProvider::hashNamed);
    Bytes block = ordererAfter(genesis).next("certificate ".repeat(10_000)).serialized();
    Path file = temporary.resolve("source.log");
    try (BlockLog log = BlockLog.open(file, 1)) {
      log.appendLater(1, block);
      log.force();
    }
    Path configuration = folder.with("hearsay.compression", setting).write("source.yaml");
    configureFollower();

    try (NodeProcess _ = start(configuration, withBlockLog(genesis, file));
        NodeProcess late = start(genesis);
        Subscription<IncomingMessage> responses =
            late.service()
                .acceptPassThrough(
                    MessageFilter.<IncomingMessage>everything()
                        .saying(Content.RemoteStateResponse.class))) {
      await().atMost(TIMEOUT).until(() -> !late.service().peersOfChannel(CHANNEL).isEmpty());
      PeerAddress source = late.service().peers().getFirst().address();

      assertThat(
              ((CommitService) late.service())
                  .fetchBlocks(CHANNEL, source, new Content.RemoteStateRequest(1, 1)))
          .succeedsWithin(TIMEOUT)
          .isEqualTo(List.of(new Payload(1, block, List.of())));
      assertThat(responses.poll(Duration.ZERO).isPresent()).isEqualTo(isPlain);
    }
  }
}
