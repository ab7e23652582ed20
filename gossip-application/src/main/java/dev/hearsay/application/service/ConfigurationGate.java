// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelStore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Withholds from other organizations the blocks that follow a stored configuration, until the
 * application has put that configuration into effect. Guarded by the {@link LogWriter}'s lock,
 * except for {@link #problem}.
 */
final class ConfigurationGate {
  /** The sequence number of a configuration that the store lacks, which is never in effect. */
  private static final long UNKNOWN = BlockNumbers.HIGHEST;

  private final NodeApi node;
  private final ChannelId channel;
  private volatile @Nullable Pending pending;

  /**
   * The stored configurations that are not in effect.
   *
   * @param sharedBelow the first block that other organizations do not get
   * @param block the number of the block with the latest configuration
   * @param sequence the sequence number of that configuration
   */
  private record Pending(long sharedBelow, long block, long sequence) {}

  ConfigurationGate(NodeApi node, ChannelId channel) {
    this.node = node;
    this.channel = channel;
  }

  /** Returns the number of the latest configuration block that a block names, or 0. */
  long configurationBefore(Bytes block) {
    return node.ports.codec().lastConfigurationOf(block);
  }

  /**
   * Closes the gate if the latest configuration in a store is newer than the one to join with.
   * Earlier configurations in the store may be newer too, so no block at all is shared.
   */
  void resume(ChannelStore store, ChannelConfig config) {
    long number = store.read(store.height() - 1).map(this::configurationBefore).orElse(0L);
    Optional<Bytes> block = store.read(number);
    if (number != 0 && block.isEmpty()) {
      pending = new Pending(0, number, UNKNOWN);
    }
    block
        .flatMap(node.ports.codec()::configSequenceOf)
        .filter(sequence -> isBelow(config.sequence(), sequence))
        .ifPresent(sequence -> pending = new Pending(0, number, sequence));
  }

  /** Closes the gate behind a configuration block, before the node learns of the block. */
  void storing(long number, Bytes block) {
    if (configurationBefore(block) == number) {
      node.ports
          .codec()
          .configSequenceOf(block)
          .filter(sequence -> pending != null || !isInEffect(sequence))
          .ifPresent(sequence -> {
            Pending earlier = pending;
            long limit = earlier == null ? number + 1 : earlier.sharedBelow();
            pending = new Pending(limit, number, sequence);
            tellNode();
          });
    }
  }

  /** Opens the gate if the application has applied the latest configuration. */
  void update() {
    Pending current = pending;
    if (current != null && isInEffect(current.sequence())) {
      pending = null;
      tellNode();
    }
  }

  /** Sends the limit, which takes effect before any height that is reported afterward. */
  void tellNode() {
    Pending current = pending;
    long limit = current == null ? BlockNumbers.HIGHEST : current.sharedBelow();
    var _ = node.request(new Command.ShareBelow(channel, limit));
  }

  private boolean isInEffect(long sequence) {
    return node.view()
        .channel(channel)
        .filter(view -> !isBelow(view.config().sequence(), sequence))
        .isPresent();
  }

  Optional<String> problem() {
    return Optional.ofNullable(pending)
        .filter(current -> !isInEffect(current.sequence()))
        .map(current ->
            (current.sequence() == UNKNOWN
                    ? "the store lacks the configuration in block %s, so other organizations get no"
                        + " block; restore it"
                    : "the configuration in block %s is not in effect, so other organizations get"
                        + " no later block; pass it to joinChan")
                .formatted(Long.toUnsignedString(current.block())));
  }
}
