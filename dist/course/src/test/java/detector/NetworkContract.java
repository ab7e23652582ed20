// SPDX-License-Identifier: Apache-2.0
package detector;

import detector.domain.Network;
import java.util.Optional;
import java.util.function.Supplier;

/** Tests the promises of {@link Network}. The check extends this class for each adapter. */
public abstract class NetworkContract {

  /**
   * Starts the node "a", "b" or "c". Each test has a new network, in which no node has started.
   * Call this method from a test or from {@code @BeforeEach}, but not from a field initializer.
   */
  protected abstract Network join(String name);

  /**
   * Waits for a heartbeat that you expect: calls {@code attempt} until it returns a sender's name.
   *
   * @throws AssertionError if no heartbeat arrives
   */
  protected abstract String await(Supplier<Optional<String>> attempt);

  // TODO exercise 10, part 3
}
