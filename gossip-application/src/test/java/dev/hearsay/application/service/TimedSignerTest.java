// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TimedSignerTest {
  private final KeylessAuthority authority = new KeylessAuthority("timed signer");
  private final KeylessCrypto key =
      new KeylessCrypto(
          authority, authority.newIdentity(new OrgId("Org1MSP"), "peer", Instant.MAX), List.of());

  private long nowMillis;
  private long signingMillis;

  private final TimedSigner signer =
      new TimedSigner(
          new ForwardingCryptoService(key) {
            @Override
            public Bytes sign(Bytes message) {
              nowMillis += signingMillis;
              return super.sign(message);
            }
          },
          () -> nowMillis * 1_000_000);

  private List<Duration> signBlocks(int count, long eachMillis, long intervalMillis) {
    signingMillis = eachMillis;
    List<Duration> reported = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      signer.sign(Bytes.utf8("manifest"));
      signer.blockSigned().ifPresent(reported::add);
      nowMillis += Math.max(0, intervalMillis - eachMillis);
    }
    return reported;
  }

  @ParameterizedTest
  @CsvSource({"15, 10", "150, 100", "500, 100", "1500, 1000", "5000, 100"})
  void keyThatCannotKeepUpIsReportedEvenAfterAnIdleHour(long each, long interval) {
    nowMillis += 3_600_000;

    assertThat(signBlocks(400, each, interval)).containsOnly(Duration.ofMillis(each));
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "15, 100", "150, 1000", "5000, 60000"})
  void keyThatKeepsUpIsNotReported(long each, long interval) {
    assertThat(signBlocks(3_000, each, interval)).isEmpty();
  }

  @Test
  void singlePauseIsNotReported() {
    assertThat(signBlocks(10, 1, 100)).isEmpty();
    assertThat(signBlocks(1, 60_000, 100)).isEmpty();
    assertThat(signBlocks(100, 1, 100)).isEmpty();
  }
}
