// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.it.SigningPeer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tests that take half an hour in all. */
@Tag("nightly")
class LongRunTest {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration PUBLISHING_TIME = Duration.ofMinutes(10);

  /** How long a peer remembers a dead member: 40 alive expiration timeouts of 25 seconds. */
  private static final Duration RETENTION = Duration.ofSeconds(1000);

  @FabricTest
  void fabricLogsNoWarningsAboutHearsayInTenMinutes(FabricNetwork network) {
    List<FabricLog> logs = network.peers().stream().map(peer -> peer.log().fromNow()).toList();
    try (HearsayPeer first = HearsayPeer.hidden(network, 1);
        HearsayPeer second = HearsayPeer.of(network, 2)) {
      await("both are in the channel")
          .atMost(Duration.ofMinutes(2))
          .until(() -> first.peers().size() == 5 && second.peers().size() == 5);

      await("ten minutes")
          .pollInterval(POLL_INTERVAL)
          .during(PUBLISHING_TIME)
          .atMost(PUBLISHING_TIME.plusMinutes(2))
          .until(() -> {
            network.addBlocks(5);
            return first.peers().size() == 5 && second.peers().size() == 5;
          });

      network.awaitHeightOf(first);
      network.awaitHeightOf(second);
      List<String> names = new ArrayList<>(first.names());
      names.addAll(second.names());
      assertThat(logs).flatMap(log -> log.warningsAbout(names)).isEmpty();
    }
  }

  /** Number 20 of pitfalls B.5. */
  @FabricTest
  void olderIncarnationIsIgnoredUntilTheMemberIsForgotten(FabricNetwork network) {
    SigningPeer member = network.newPeer(1);
    SigningPeer relay = network.newPeer(1);
    String name = member.self().pkiId().value().toHex();
    long incarnation = PeerMessages.nanosNow();
    PeerMessages relayMessages = new PeerMessages(relay);
    FabricLog log = network.peer(1, 0).log();
    try (ManualStream stream = ManualStream.connect(relay, network.peer(1, 0));
        PeriodicSender sender =
            PeriodicSender.start(() -> stream.send(relayMessages.signedAlive()))) {
      stream.send(
          new PeerMessages(member, PeerMessages.UNUSED_ENDPOINT, incarnation).signedAlive());
      log.awaitLine("Learned about a new alive member", name);
      Instant before = sender.lastSent();

      FabricLog later = log.fromNow();
      PeerMessages older = new PeerMessages(member, PeerMessages.UNUSED_ENDPOINT, incarnation - 1);
      await("the member is accepted again")
          .pollInterval(POLL_INTERVAL)
          .atMost(RETENTION.plusMinutes(3))
          .until(() -> {
            stream.send(older.signedAlive());
            return !later.linesWith("Learned about a new alive member", name).isEmpty();
          });
      assertThat(Duration.between(before, Instant.now())).isGreaterThan(RETENTION.minusSeconds(50));
    }
  }
}
