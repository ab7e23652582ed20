// SPDX-License-Identifier: Apache-2.0
package detector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import detector.domain.Network;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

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

  @Test
  void onlyTheRecipientGetsAHeartbeat() {
    Network a = join("a");
    Network b = join("b");
    Network c = join("c");

    a.send("b");

    assertThat(await(b::receive)).isEqualTo("a");
    assertThat(a.receive()).isEmpty();
    assertThat(c.receive()).isEmpty();
  }

  @Test
  void heartbeatsWaitUntilTheyAreTakenOnce() {
    Network a = join("a");

    join("b").send("a");
    join("c").send("a");

    assertThat(List.of(await(a::receive), await(a::receive))).containsExactlyInAnyOrder("b", "c");
    assertThat(a.receive()).isEmpty();
  }

  @Test
  void sendingToAnAbsentNodeIsNotAnError() {
    Network a = join("a");

    assertThatCode(() -> a.send("b")).doesNotThrowAnyException();
  }
}
