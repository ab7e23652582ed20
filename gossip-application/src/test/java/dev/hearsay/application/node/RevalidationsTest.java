// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.trust.AdvisedCrypto;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevalidationsTest {

  private final KeylessAuthority authority = new KeylessAuthority("revalidations");
  private final ValidatedIdentity peer =
      authority.newIdentity(new OrgId("Org1MSP"), "peer", Instant.MAX);
  private final List<Object> jobs = new ArrayList<>();
  private final KeylessCrypto crypto = new KeylessCrypto(authority, peer, List.of());
  private final Revalidations revalidations =
      new Revalidations(new AdvisedCrypto(crypto, crypto), (lane, job) -> jobs.add(job));

  @Test
  void requestsDuringAJobCauseOneMoreJob() {
    revalidations.request(peer);
    revalidations.request(peer);
    revalidations.request(peer);
    assertThat(jobs).hasSize(1);

    revalidations.completed(peer.pkiId());
    assertThat(jobs).hasSize(2);
    revalidations.completed(peer.pkiId());

    assertThat(jobs).hasSize(2);
  }
}
