// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the node can sign, for {@code /healthz}. Thread-safe.
 *
 * <p>After the node reports a signing failure, this class periodically tries to sign a test message
 * until it succeeds. The test is needed because a node that has lost its peers may have nothing
 * else to sign, and would never notice that its key works again. A healthy key is never probed, and
 * a health check never waits for the key.
 */
final class SigningHealth implements InlineListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Bytes TEST_MESSAGE = Bytes.utf8("hearsay health check");

  private final ScheduledExecutorService thread = Threads.timer("signing-probe");
  private final Duration probeInterval;
  private final AtomicBoolean failing = new AtomicBoolean();
  private volatile UnaryOperator<Bytes> signer = UnaryOperator.identity();

  SigningHealth(Duration probeInterval) {
    this.probeInterval = probeInterval;
  }

  /** Sets the key to probe. Call this before a node starts. */
  void watch(UnaryOperator<Bytes> nodeSigner) {
    signer = nodeSigner;
  }

  /**
   * Returns a problem description, or empty if the node can sign. The description omits details
   * because any client may read {@code /healthz}.
   */
  Optional<String> problem() {
    return failing.get()
        ? Optional.of("the node cannot sign with its key; see its log")
        : Optional.empty();
  }

  @Override
  public void on(GossipEvent event) {
    if (event instanceof GossipEvent.SigningFailed && failing.compareAndSet(false, true)) {
      scheduleProbe();
    }
  }

  private void scheduleProbe() {
    try {
      var _ = thread.schedule(this::probe, probeInterval.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The process is shutting down.
    }
  }

  private void probe() {
    try {
      var _ = signer.apply(TEST_MESSAGE);
      LOG.info("the node can sign again");
      failing.set(false);
    } catch (SigningException stillFailing) {
      scheduleProbe();
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
