// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How long the contracts wait for an adapter. {@link FailFast} enforces it for direct calls. */
final class ContractTimeout {

  private static final String PROPERTY = "hearsay.contracts.timeoutSeconds";
  private static final Duration DEFAULT = Duration.ofSeconds(10);

  private ContractTimeout() {}

  /** Returns the timeout that the system property sets, or 10 s. */
  static Duration get() {
    return parse(System.getProperty(PROPERTY));
  }

  static Duration parse(@Nullable String seconds) {
    if (seconds == null) {
      return DEFAULT;
    }
    if (!seconds.matches("[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException(
          PROPERTY + " must be a positive number of seconds, but is \"" + seconds + "\"");
    }
    return Duration.ofSeconds(Long.parseLong(seconds));
  }

  /** The failure of a test that has waited for the adapter in vain. */
  static final class Expired extends AssertionError {
    private static final long serialVersionUID = 1;

    /** Creates a failure whose message begins with {@code problem}, such as "read is blocked". */
    Expired(String problem, Duration timeout) {
      super(
          ("%s after %s ms. The contract skips its remaining tests. On a slow machine, raise the"
                  + " timeout with -D%s=%s")
              .formatted(problem, timeout.toMillis(), PROPERTY, 6 * get().toSeconds()));
    }
  }
}
