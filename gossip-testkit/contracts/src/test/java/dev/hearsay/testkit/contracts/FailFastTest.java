// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

class FailFastTest {
  private final FailFast impatient = new FailFast(Duration.ofMillis(1));
  private final FailFast patient = new FailFast(Duration.ofHours(1));

  /** Its {@code join} method ignores interrupts. */
  private final CompletableFuture<String> hang = new CompletableFuture<>();

  @AfterEach
  void release() {
    hang.complete("released");
  }

  @Test
  void hangFailsWithTheNameOfThePropertyAndSkipsLaterTests() {
    assertThatThrownBy(() -> impatient.run(hang::join))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("-Dhearsay.contracts.timeoutSeconds=");

    assertThatThrownBy(() -> impatient.run(() -> "next")).isInstanceOf(TestAbortedException.class);
  }

  @Test
  void cleanupThatHangsFailsToo() {
    assertThatThrownBy(() -> impatient.cleanUp(hang::join)).isInstanceOf(AssertionError.class);
  }

  @Test
  void expiredWaitSkipsLaterTestsButNotTheCleanup() throws Throwable {
    ResultQueue<String> empty = new ResultQueue<>(() -> false, Duration.ZERO);
    assertThatThrownBy(() -> patient.run(empty::next)).isInstanceOf(AssertionError.class);

    patient.cleanUp(() -> hang.complete("cleaned up"));

    assertThat(hang).isCompletedWithValue("cleaned up");
    assertThatThrownBy(() -> patient.run(() -> "next")).isInstanceOf(TestAbortedException.class);
  }

  @Test
  void otherFailuresAreUnchangedAndSkipNothing() throws Throwable {
    AssertionError failure = new AssertionError("wrong result");

    assertThatThrownBy(() ->
            patient.run(() -> {
              throw failure;
            }))
        .isSameAs(failure);

    assertThat(patient.<String>run(() -> "next")).isEqualTo("next");
  }

  @Test
  void setupAndTestShareAThread() throws Throwable {
    Thread setup = patient.run(Thread::currentThread);

    assertThat(patient.<Thread>run(Thread::currentThread)).isSameAs(setup);
  }

  @Test
  void contractsOwnKeysAndSignaturesDoNotCountAgainstTheTimeout() throws Throwable {
    List<String> timed = new ArrayList<>();
    Consumer<String> record =
        work -> {
          if (FailFast.isTiming()) {
            timed.add(work);
          }
        };
    TestAlgorithm algorithm =
        TestAlgorithm.of(
            "1.3.101.112",
            () -> {
              record.accept("key generation");
              return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            },
            () -> {
              record.accept("signature");
              return Signature.getInstance("Ed25519");
            });

    patient.run(() -> {
      algorithm.newKey().sign(Bytes.EMPTY);
      record.accept("adapter");
      return timed;
    });

    assertThat(timed).containsExactly("adapter");
  }

  @Test
  void timeoutIsTenSecondsUnlessThePropertyIsSet() {
    assertThat(ContractTimeout.parse(null)).hasSeconds(10);
    assertThat(ContractTimeout.parse("90")).hasSeconds(90);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "60s"})
  void invalidTimeoutIsRejected(String seconds) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ContractTimeout.parse(seconds))
        .withMessageContaining("hearsay.contracts.timeoutSeconds");
  }
}
