// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloserTest {
  private final List<String> closed = new ArrayList<>();
  private final Closer closer = new Closer();

  @Test
  void resourcesAreClosedOnceInReverseOrder() {
    closer.register(() -> closed.add("threads"));
    closer.register(() -> closed.add("node"));

    closer.close();
    closer.close();

    assertThat(closed).containsExactly("node", "threads");
  }

  @Test
  void aResourceThatFailsToCloseDoesNotKeepOthersOpen() {
    closer.register(() -> closed.add("threads"));
    closer.register(() -> {
      throw new IllegalArgumentException("stuck");
    });

    assertThatIllegalStateException()
        .isThrownBy(closer::close)
        .withRootCauseInstanceOf(IllegalArgumentException.class)
        .withMessageContaining("closed");
    assertThat(closed).containsExactly("threads");
  }

  @Test
  void anErrorIsRethrownAfterTheOtherResourcesAreClosed() {
    Error error = new OutOfMemoryError("planted");
    closer.register(() -> closed.add("threads"));
    closer.register(() -> {
      throw error;
    });

    assertThatThrownBy(closer::close).isSameAs(error);
    assertThat(closed).containsExactly("threads");
  }

  @Test
  void failureToCloseDoesNotHideTheEarlierFailure() {
    RuntimeException earlier = new RuntimeException("could not start");
    RuntimeException whileClosing = new RuntimeException("could not close");
    Closer afterFailure = new Closer();
    afterFailure.<AutoCloseable>register(() -> {
      throw whileClosing;
    });

    afterFailure.closeAfter(earlier);

    assertThat(earlier.getSuppressed())
        .extracting(Throwable::getCause)
        .containsExactly(whileClosing);
  }

  @Test
  void firstFailureIsThrownAndLaterOnesAreSuppressed() {
    RuntimeException first = new RuntimeException("first");
    RuntimeException second = new RuntimeException("second");
    closer.register(() -> {
      throw second;
    });
    closer.register(() -> {
      throw first;
    });

    assertThatThrownBy(closer::close).cause().isSameAs(first);
    assertThat(first.getSuppressed()).containsExactly(second);
  }

  @Test
  void errorWhileClosingDoesNotHideTheEarlierFailure() {
    RuntimeException earlier = new RuntimeException("could not start");
    Error error = new NoClassDefFoundError("planted");
    closer.register(() -> {
      throw error;
    });

    closer.closeAfter(earlier);

    assertThat(earlier.getSuppressed()).containsExactly(error);
  }
}
