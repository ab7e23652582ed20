// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.event.GossipEvent.SigningFailed;
import dev.hearsay.domain.port.SigningException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SigningHealthTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void failureLastsUntilAProbeSucceeds() {
    AtomicBoolean keyWorks = new AtomicBoolean();
    AtomicInteger probes = new AtomicInteger();
    try (SigningHealth health = new SigningHealth(Duration.ofMillis(1))) {
      health.watch(message -> {
        probes.incrementAndGet();
        if (!keyWorks.get()) {
          throw new SigningException("unavailable", new IllegalStateException());
        }
        return message;
      });
      assertThat(health.problem()).isEmpty();

      health.on(new SigningFailed("unavailable"));
      await().atMost(TIMEOUT).until(() -> probes.get() > 1);
      assertThat(health.problem()).isPresent();

      keyWorks.set(true);
      await().atMost(TIMEOUT).until(() -> health.problem().isEmpty());
    }
  }
}
