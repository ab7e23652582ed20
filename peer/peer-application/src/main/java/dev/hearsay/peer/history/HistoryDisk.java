// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the last failure to read, write or verify old blocks. Both fetching and the audit record
 * their failures here. A failure lasts until the next attempt of the fetcher, or of the audit if
 * there is no fetcher. Confined to the loop of old blocks.
 */
final class HistoryDisk {
  private final LedgerStart start;

  /** The activity whose next attempt clears the failure. */
  private Activity retrying = Activity.AUDIT;

  private @Nullable String problem;

  /** The activities that use the disk. */
  enum Activity {
    FETCHING,
    AUDIT
  }

  HistoryDisk(LedgerStart start) {
    this.start = start;
  }

  /** Leaves the retries to the fetcher, so that the audit does not hide the fetcher's failures. */
  void useFetcher() {
    retrying = Activity.FETCHING;
  }

  /** Runs a step with an up-to-date {@link LedgerStart}, and records it if the step fails. */
  void attempt(Activity activity, Runnable step) {
    try {
      start.refresh(/* afterFailure= */ problem != null);
      if (activity == retrying) {
        problem = null;
      }
      step.run();
    } catch (UncheckedIOException failure) {
      failed(failure);
    }
  }

  void failed(UncheckedIOException failure) {
    String message = failure.getMessage();
    failed(message == null || message.isEmpty() ? failure.toString() : message);
  }

  void failed(String reason) {
    problem = reason;
  }

  /** Returns why the last attempt could not read, write or verify the ledger. */
  Optional<String> problem() {
    return Optional.ofNullable(problem);
  }
}
