// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** How long a received identity is remembered as expired. */
class IdentityMessagesTest {

  private static final CertStoreSettings SETTINGS = CertStoreSettings.defaults();

  private final IdentityMessages messages = new IdentityMessages(SETTINGS);

  private static Now after(Duration elapsed) {
    return new Now(elapsed.toNanos(), Instant.EPOCH.plus(elapsed));
  }

  private static PkiId name(int number) {
    return new PkiId(Bytes.utf8(String.format(Locale.ROOT, "%032d", number)));
  }

  @Test
  void expiredIdentitiesAreForgottenAfterTheirRetention() {
    Now first = after(Duration.ZERO);
    for (int i = 0; i < 1_000; i++) {
      messages.markExpired(name(i), first);
    }
    Now later = after(SETTINGS.expiredRetention().plusSeconds(1));

    messages.markExpired(name(1_000), later);

    assertThat(messages.isKnownExpired(name(1_000), later)).isTrue();
    assertThat(messages.isKnownExpired(name(0), later)).isFalse();
  }
}
