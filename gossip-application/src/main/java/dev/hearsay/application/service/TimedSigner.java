// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.application.node.Input;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.trust.SigningQueue;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if signing limits the rate of large blocks. The source of such a block signs a manifest,
 * and signatures are serial, so blocks queue up once the key is busy most of the time. Only the
 * time inside the adapter counts, which a busy CPU or network hardly affects. Thread-safe.
 */
final class TimedSigner extends ForwardingCryptoService {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final Duration MIN_WINDOW = Duration.ofSeconds(5);
  private static final int MIN_BLOCKS = 3;
  private static final double MAX_UTILIZATION = 0.75;

  private final RepeatFilter<String> repeats = new RepeatFilter<>(Duration.ofMinutes(1), 1);
  private final LongSupplier elapsedNanos;

  private long windowStartNanos;
  private int blocks;
  private LongSummaryStatistics signingNanos = new LongSummaryStatistics();

  TimedSigner(MessageCryptoService crypto, LongSupplier elapsedNanos) {
    super(crypto);
    this.elapsedNanos = elapsedNanos;
    this.windowStartNanos = elapsedNanos.getAsLong();
  }

  @Override
  public Bytes sign(Bytes message) {
    long begin = elapsedNanos.getAsLong();
    Bytes signature = super.sign(message);
    synchronized (this) {
      signingNanos.accept(elapsedNanos.getAsLong() - begin);
    }
    return signature;
  }

  /** Looks for signed manifests, which are the only digests that a node signs. */
  void observe(Input input) {
    if (input instanceof Input.MessageSigned(SigningQueue.Signed signed)
        && signed.message().message().content() instanceof Content.DataDigest) {
      blockSigned().ifPresent(this::warn);
    }
  }

  /** Counts a block, and returns the mean time per signature if the key was too busy. */
  synchronized Optional<Duration> blockSigned() {
    long now = elapsedNanos.getAsLong();
    // The longest signature is left out, because a single pause of the JVM can cause it.
    long longest = Math.max(0, signingNanos.getMax());
    long window = now - windowStartNanos - longest;
    if (++blocks < MIN_BLOCKS || window < MIN_WINDOW.toNanos()) {
      return Optional.empty();
    }
    boolean isTooBusy = signingNanos.getSum() - longest > MAX_UTILIZATION * window;
    Duration mean = Duration.ofNanos((long) signingNanos.getAverage());
    windowStartNanos = now;
    blocks = 0;
    signingNanos = new LongSummaryStatistics();
    return isTooBusy ? Optional.of(mean) : Optional.empty();
  }

  private void warn(Duration mean) {
    if (repeats.tryPass("", elapsedNanos.getAsLong()).isPresent()) {
      LOG.warn(
          "signing delays blocks: each large block needs a signature, which takes {} ms; use a"
              + " faster signer, or the dissemination strategy prefix-tree-whole, which needs no"
              + " signature per block",
          mean.toMillis());
    }
  }
}
