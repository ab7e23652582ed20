// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.node.CredentialRenewal.Loader;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Looks at the node's own keys and certificates every {@value #INTERVAL_SECONDS} seconds: whether
 * the files were renewed, and whether a certificate ends soon. The content counts, not a
 * notification of the system: there is none for network volumes, nor for the links by which
 * Kubernetes replaces files.
 */
final class CredentialWatcher implements AutoCloseable {
  private static final int INTERVAL_SECONDS = 2;

  /** Longer than it takes to replace a node. */
  private static final int CLOSE_SECONDS = 30;

  private final CredentialFiles files;
  private final InstantSource clock;
  private final Consumer<Throwable> onFailure;
  private final CredentialRenewal renewal;
  private final CertificateExpiry expiry = new CertificateExpiry();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("hearsay-credentials").factory());

  /**
   * Remembers what is in the files. Create this before the node reads them.
   *
   * @param loader reads them for another node, which replaces the one that runs
   * @param onFailure gets what went wrong if the node could not be replaced
   */
  CredentialWatcher(
      CredentialFiles files, InstantSource clock, Loader loader, Consumer<Throwable> onFailure) {
    this.files = files;
    this.clock = clock;
    this.onFailure = onFailure;
    this.renewal =
        new CredentialRenewal(
            files.fingerprint(),
            files::fingerprint,
            () -> {
              Runnable replacement = loader.load();
              return () -> {
                replacement.run();
                reportDates();
              };
            });
  }

  /** Begins to watch, once the node runs. */
  void start() {
    reportDates();
    var ignored =
        thread.scheduleWithFixedDelay(
            () -> run(this::look), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  private void reportDates() {
    expiry.replace(files.ownCertificates(), clock.instant());
  }

  private void look() {
    renewal.look();
    expiry.check(clock.instant());
  }

  /**
   * Takes changed files into use at once, or says why not.
   *
   * @return completes when this is done
   */
  CompletionStage<Void> request() {
    return CompletableFuture.runAsync(() -> run(renewal::request), thread);
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error failure) {
      onFailure.accept(failure);
      throw failure;
    }
  }

  /** When each certificate ends, by its use. */
  Map<String, Instant> ends() {
    return expiry.ends();
  }

  /** Waits until the node is replaced if that has begun. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      var ignored = thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
