// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the signatures of backfilled blocks, from the newest to the oldest. The hash chain
 * proves a block's content but not its metadata. The signatures of a block must satisfy the
 * configuration that precedes the block, so the audit first searches the stored blocks for that
 * configuration, and then verifies the blocks above it. The audit stops at a block that fails,
 * until that block has been replaced.
 */
final class SignatureAudit {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final BackfillableLedger ledger;
  private final VerifiedBlocks verified;
  private final BlockFormat format;
  private final MessageCryptoService crypto;
  private final ChannelId channel;

  /** The value of {@link VerifiedBlocks#first} that the other fields refer to. */
  private long first = -1;

  /** The lowest block that the search has read. If there is a verifier, its configuration block. */
  private long searched;

  /** Configurations with this sequence number or a higher one did not take effect. */
  private long sequenceLimit;

  private @Nullable BlockVerifier verifier;

  /** Whether the search has passed a configuration that did not take effect. */
  private boolean hasPassedIgnored;

  /** Whether blocks have been verified since the ledger last recorded the position. */
  private boolean isUnsaved;

  private boolean hasStarted;
  private @Nullable String failure;
  private boolean hasWarned;
  private boolean lacksVerifier;

  SignatureAudit(
      BackfillableLedger ledger, VerifiedBlocks verified, BlockFormat format, HistoryPorts ports) {
    this.ledger = ledger;
    this.verified = verified;
    this.format = format;
    this.crypto = ports.crypto();
    this.channel = ports.gossip().channel();
  }

  /** Returns the number of the block to verify next. */
  long next() {
    return verified.first() - 1;
  }

  /** Returns why the block to verify next has failed, or empty if it has not. */
  Optional<String> failure() {
    return first == verified.first() ? Optional.ofNullable(failure) : Optional.empty();
  }

  /** Returns whether the audit has stopped because the crypto adapter has no verifier. */
  boolean lacksVerifier() {
    return lacksVerifier;
  }

  /** Returns whether the signatures of any block have been checked. */
  boolean hasStarted() {
    return hasStarted;
  }

  /** Returns whether the search has stored blocks left to read. */
  boolean isSearching(long lowest) {
    return first == verified.first() && verifier == null && isBelow(lowest, searched);
  }

  /** Returns the number of the lowest block that the search has read. */
  long searched() {
    return searched;
  }

  /**
   * Reads one stored block, either to verify it or to search it for a configuration.
   *
   * @param lowest the number of the ledger's first block
   * @param isComplete whether no earlier block will ever be stored
   * @return the size of the block, or 0 if the audit cannot continue now
   * @throws UncheckedIOException if the ledger cannot be read
   */
  int step(long lowest, boolean isComplete) {
    if (failure().isPresent() || !isBelow(lowest, verified.first())) {
      return 0;
    }
    if (first != verified.first()) {
      startSearch();
    }
    if (isSearching(lowest)) {
      return search();
    }
    if (verifier == null && !isComplete) {
      return 0;
    }
    Bytes block = read(next());
    hasStarted = true;
    failure = problemWith(block).orElse(null);
    if (failure == null) {
      passed(lowest);
    }
    return block.length();
  }

  private void startSearch() {
    long from = verified.first();
    // No field changes before the reads have succeeded, so that the next step repeats them.
    sequenceLimit =
        format
            .configSequence(read(from - 1))
            .or(() -> ledger.read(from).flatMap(format::configSequence))
            .orElse(BlockNumbers.HIGHEST);
    first = from;
    searched = from - 1;
    verifier = null;
    hasPassedIgnored = false;
    isUnsaved = false;
    failure = null;
  }

  private int search() {
    Bytes block = read(searched - 1);
    Optional<Long> sequence = format.configSequence(block);
    if (sequence.isPresent() && isBelow(sequence.get(), sequenceLimit)) {
      verifier = verifierOf(searched - 1, block).orElse(null);
      lacksVerifier = verifier == null;
      if (lacksVerifier) {
        return 0;
      }
    } else {
      hasPassedIgnored |= sequence.isPresent();
    }
    searched--;
    return block.length();
  }

  /** Returns the verifier for the blocks after a configuration, unless the adapter has none. */
  private Optional<BlockVerifier> verifierOf(long number, Bytes block) {
    String reason = "the block has no configuration";
    try {
      Optional<ChannelConfig> config = format.configuration(block);
      if (config.isPresent()) {
        return LedgerCrypto.of(crypto).verifierOf(config.get());
      }
    } catch (IllegalArgumentException unusable) {
      reason = String.valueOf(unusable.getMessage());
    }
    if (!hasWarned) {
      hasWarned = true;
      LOG.warn(
          "channel '{}': the signatures of the backfilled blocks after block {} cannot be verified:"
              + " {}",
          channel,
          Long.toUnsignedString(number),
          PrintableText.of(reason));
    }
    return Optional.of(LedgerCrypto.of(crypto)::verifyContent);
  }

  /**
   * Returns the reason why a copy of the block to verify next is invalid, or empty if it is valid.
   * No configuration precedes the genesis block, so only its content is verified.
   */
  Optional<String> problemWith(Bytes block) {
    BlockVerifier current = verifier == null ? LedgerCrypto.of(crypto)::verifyContent : verifier;
    return current.verifyBlock(channel, next(), block) instanceof BlockVerdict.Refused(var detail)
        ? Optional.of(detail)
        : Optional.empty();
  }

  /**
   * Records that the block to verify next is valid, or has been replaced with a valid copy. The
   * ledger remembers the progress whenever a configuration has been dealt with.
   */
  void passed(long lowest) {
    long number = first - 1;
    failure = null;
    boolean followsConfiguration = verifier != null && number == searched + 1;
    if (verified.add(number) && (number == lowest || followsConfiguration)) {
      ledger.markVerified(number);
    } else {
      first = number;
      isUnsaved = true;
    }
  }

  /**
   * Has the ledger remember the progress between two configurations. A search that resumes there
   * takes the nearest configuration, so nothing is recorded if that one did not take effect.
   */
  void save() {
    if (isUnsaved && !hasPassedIgnored && first == verified.first()) {
      ledger.markVerified(first);
      isUnsaved = false;
    }
  }

  /** Reads a block that must be in the ledger. */
  Bytes read(long number) {
    return ledger
        .read(number)
        .orElseThrow(() ->
            new UncheckedIOException(
                "block " + Long.toUnsignedString(number) + " cannot be read", new IOException()));
  }
}
