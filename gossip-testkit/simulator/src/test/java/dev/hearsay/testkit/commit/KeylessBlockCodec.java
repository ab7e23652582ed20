// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.testkit.contracts.ForwardingCodec;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import java.util.Optional;

/** A codec that reads the blocks of an {@link OrderedChain}. */
final class KeylessBlockCodec extends ForwardingCodec {
  private static final BlockFormat FORMAT = new KeylessBlockFormat();

  KeylessBlockCodec(MessageCodec codec) {
    super(codec);
  }

  @Override
  public long lastConfigurationOf(Bytes block) {
    return FORMAT.summarize(block).map(BlockSummary::lastConfiguration).orElse(0L);
  }

  @Override
  public Optional<Long> configSequenceOf(Bytes block) {
    return FORMAT.configSequence(block);
  }
}
