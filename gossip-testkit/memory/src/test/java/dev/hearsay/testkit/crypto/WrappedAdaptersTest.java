// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.testkit.contracts.ChannelConfigurationsContract;
import dev.hearsay.testkit.contracts.CompressorContract;
import dev.hearsay.testkit.contracts.GossipMetricsContract;
import dev.hearsay.testkit.contracts.MessageCryptoServiceContract;
import dev.hearsay.testkit.contracts.SecurityAdvisorContract;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.testkit.memory.ZeroRunCompressor;
import org.junit.jupiter.api.Nested;

/** A wrapper that forwards only the abstract methods of a port passes the port's contract. */
class WrappedAdaptersTest {

  @Nested
  class OfCrypto extends KeylessCryptoTest {
    @Override
    protected MessageCryptoServiceContract.World world() {
      MessageCryptoServiceContract.World plain = super.world();
      return new MessageCryptoServiceContract.World(
          AbstractOnly.wrap(MessageCryptoService.class, plain.own()),
          AbstractOnly.wrap(MessageCryptoService.class, plain.colleague()),
          AbstractOnly.wrap(MessageCryptoService.class, plain.other()),
          plain.strange(),
          plain.revoked(),
          plain.expired(),
          plain.expiredAt(),
          plain.forged(),
          plain.block());
    }
  }

  @Nested
  class OfAdvisor extends KeylessAdvisorTest {
    @Override
    protected SecurityAdvisorContract.World world() {
      SecurityAdvisorContract.World plain = super.world();
      return new SecurityAdvisorContract.World(
          AbstractOnly.wrap(SecurityAdvisor.class, plain.advisor()),
          plain.ownOrg(),
          plain.own(),
          plain.revoked(),
          plain.otherOrg(),
          plain.other(),
          plain.strange());
    }
  }

  @Nested
  class OfChannels extends KeylessChannelsTest {
    @Override
    protected ChannelConfigurationsContract.World world() {
      ChannelConfigurationsContract.World plain = super.world();
      return new ChannelConfigurationsContract.World(
          AbstractOnly.wrap(ChannelConfigurations.class, plain.channels()),
          plain.crypto(),
          plain.own(),
          plain.foreign(),
          plain.member(),
          plain.unusable());
    }
  }

  @Nested
  class OfBlockFormat extends KeylessBlockFormatTest {
    @Override
    protected BlockFormat format() {
      return AbstractOnly.wrap(BlockFormat.class, super.format());
    }
  }

  @Nested
  class OfCompressor extends CompressorContract {
    @Override
    protected Compressor compressor() {
      return AbstractOnly.wrap(Compressor.class, new ZeroRunCompressor());
    }
  }

  @Nested
  class OfListener extends GossipMetricsContract {
    private final RecordingMetrics recording = new RecordingMetrics();

    @Override
    protected GossipMetrics listener() {
      return AbstractOnly.wrap(GossipMetrics.class, recording);
    }

    @Override
    protected long messagesSent(GossipMetrics listener) {
      return recording.count(GossipEvent.MessageSent.class);
    }
  }
}
