// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.common.base.Throwables;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.CertificateDates.Validity;
import dev.hearsay.peer.operate.CredentialRenewal;
import dev.hearsay.peer.operate.CredentialRenewal.Loader;
import dev.hearsay.pkcs11.TokenException;
import dev.hearsay.platform.Threads;
import java.security.SignatureException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.security.auth.login.LoginException;
import org.slf4j.LoggerFactory;

/**
 * Polls the node's own keys and certificates every {@value #INTERVAL_SECONDS} seconds to check
 * whether the files have been renewed or a certificate is about to expire. It compares file
 * contents instead of relying on file system notifications, which are not available for network
 * volumes or for the symbolic links that Kubernetes uses to replace files.
 */
final class CredentialWatcher implements AutoCloseable {
  private static final int INTERVAL_SECONDS = 2;

  /** The timeout for closing the watcher. It is longer than the time needed to replace a node. */
  private static final int CLOSE_SECONDS = 30;

  private final CredentialFiles files;
  private final InstantSource clock;
  private final Consumer<Throwable> onFailure;
  private final CredentialRenewal renewal;
  private final CertificateExpiry expiry = new CertificateExpiry();
  private final ScheduledExecutorService thread = Threads.timer("credentials");

  /** The fingerprint of all files before the last attempt to load them. */
  private Bytes attempted = Bytes.EMPTY;

  /**
   * Records the current contents of the files. Create the watcher before the node reads the files.
   *
   * @param loader reads the files for a new node that will replace the running one
   * @param onFailure receives the failure if the node could not be replaced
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
              attempted = files.fingerprintOfAllFiles();
              Runnable replacement = loader.load();
              return () -> {
                replacement.run();
                reportDates();
              };
            },
            this::isWorthRetrying,
            LoggerFactory.getLogger("hearsay.node"));
  }

  /** Returns whether a failed renewal may succeed now, although its certificates are the same. */
  private boolean isWorthRetrying(RuntimeException failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    if (KeyOutage.caused(failure)) {
      return true;
    }
    if (causes.stream().anyMatch(LoginException.class::isInstance)) {
      return false; // Another attempt could lock the PIN.
    }
    // A key can reach an HSM or a key service after its certificate, without a change to any file.
    // The HSM adapter never sends a rejected PIN again.
    return causes.stream()
            .anyMatch(
                cause -> cause instanceof TokenException || cause instanceof SignatureException)
        || !files.fingerprintOfAllFiles().equals(attempted);
  }

  /** Starts watching. Call this once the node is running. */
  void start() {
    reportDates();
    var _ =
        thread.scheduleWithFixedDelay(
            () -> run(this::poll), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  private void reportDates() {
    expiry.replace(files.ownCertificates(), clock.instant());
  }

  /** Checks the files once. After {@link #start}, only the watcher's thread may call this. */
  void poll() {
    renewal.poll();
    expiry.check(clock.instant());
  }

  /**
   * Adopts changed files immediately, or logs why that is not possible.
   *
   * @return a stage that completes when the request has been handled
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

  /** Returns the validity period of each certificate, keyed by the certificate's purpose. */
  Map<String, Validity> validities() {
    return expiry.validities();
  }

  /** Stops watching, and waits for any node replacement in progress to finish. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      var _ = thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
