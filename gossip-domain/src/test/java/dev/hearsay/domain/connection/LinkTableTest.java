// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LinkTableTest {

  private final LinkTable links = new LinkTable(ConnectionSettings.defaults(), event -> {});

  private static Now at(Duration elapsed) {
    return new Now(elapsed.toNanos(), Instant.EPOCH);
  }

  private static PkiId id(int number) {
    return new PkiId(Bytes.utf8("peer " + number));
  }

  @Test
  void peerWhoseDialsFailedLongAgoIsRemoved() {
    for (int i = 0; i < 64; i++) {
      links.getOrCreatePeer(id(i), at(Duration.ZERO)).dialFailed(false);
    }
    assertThat(links.peers()).hasSize(64);

    links.getOrCreatePeer(id(64), at(Duration.ofSeconds(25)));

    assertThat(links.peers()).hasSize(1);
  }

  @Test
  void peerWhoseDialsFailedRecentlyIsKept() {
    for (int i = 0; i < 65; i++) {
      links.getOrCreatePeer(id(i), at(Duration.ofSeconds(i))).dialFailed(false);
    }

    assertThat(links.findPeer(id(0))).isEmpty();
    assertThat(links.findPeer(id(60))).isPresent();
  }

  @Test
  void idlePeerWithoutFailuresIsRemovedAtOnce() {
    Peer peer = links.getOrCreatePeer(id(1), at(Duration.ZERO));

    links.removeIfIdle(peer);

    assertThat(links.peers()).isEmpty();
    assertThatCode(() -> links.removeIfIdle(peer)).doesNotThrowAnyException();
  }
}
