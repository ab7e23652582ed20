// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.Content.StateInfoSnapshot;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.TagRules;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * How a Fabric peer treats messages of a channel. The order of each test is its number in pitfalls
 * B.5.
 */
@TestMethodOrder(OrderAnnotation.class)
class ChannelConformanceTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int LONGEST_RANGE = 11;

  @FabricTest
  @Order(13)
  void stateInfosAreReturnedOnRequest(FabricNetwork network) {
    SigningPeer author = network.newPeer(1);
    PeerMessages messages = new PeerMessages(author);
    try (ManualStream stream = ManualStream.connect(author, network.peer(1, 0))) {
      stream.send(messages.signedAlive());
      Runnable publish = () -> stream.send(messages.stateInfo(7));

      assertThat(authorsUntil(author.self().pkiId(), publish, network))
          .contains(network.pkiIdOf(1, 1));
    }
  }

  /**
   * Publishes and requests state infos repeatedly until the one of {@code awaited} is returned.
   * Returns the authors of all that were.
   */
  private static Set<PkiId> authorsUntil(PkiId awaited, Runnable publish, FabricNetwork network) {
    SigningPeer requester = network.newPeer(1);
    Set<PkiId> authors = new LinkedHashSet<>();
    try (ManualStream stream = ManualStream.connect(requester, network.peer(1, 0))) {
      await("the state info of " + awaited)
          .atMost(TIMEOUT)
          .until(() -> {
            publish.run();
            stream.send(new PeerMessages(requester).stateInfoRequest());
            stream.received(StateInfoSnapshot.class).stream()
                .flatMap(snapshot -> snapshot.elements().stream())
                .map(MessageAuthor::of)
                .forEach(authors::add);
            return authors.contains(awaited);
          });
    }
    return authors;
  }

  @FabricTest
  @Order(14)
  void stateInfoWithWrongMacOrUnknownAuthorIsDropped(FabricNetwork network) {
    SigningPeer wrongMac = network.newPeer(1);
    SigningPeer unknown = network.newPeer(1);
    SigningPeer valid = network.newPeer(1);
    PkiId wrongMacId = wrongMac.self().pkiId();
    try (ManualStream stream = ManualStream.connect(wrongMac, network.peer(1, 0))) {
      PeerMessages messages = new PeerMessages(wrongMac);
      stream.send(messages.signedAlive());
      PeerMessages validMessages = new PeerMessages(valid);
      stream.send(validMessages.signedAlive());
      Runnable publish =
          () -> {
            stream.send(
                messages.stateInfo(5, ChannelMac.of(wrongMacId, ChannelId.of("elsewhere"))));
            stream.send(new PeerMessages(unknown).stateInfo(5));
            stream.send(validMessages.stateInfo(5));
          };

      assertThat(authorsUntil(valid.self().pkiId(), publish, network))
          .doesNotContain(wrongMacId, unknown.self().pkiId());
    }
  }

  @FabricTest
  @Order(15)
  void longerRangeThanElevenBlocksIsIgnored(FabricNetwork network) {
    network.addBlocks(LONGEST_RANGE + 1);
    try (ManualStream stream = ManualStream.connect(network.newPeer(1), network.peer(1, 0))) {
      stream.send(inChannel(1, new RemoteStateRequest(1, LONGEST_RANGE + 1)));
      stream.send(inChannel(2, new RemoteStateRequest(1, LONGEST_RANGE)));

      assertThat(stream.await(RemoteStateResponse.class).payloads())
          .extracting(Payload::number)
          .containsExactlyElementsOf(LongStream.rangeClosed(1, LONGEST_RANGE).boxed().toList());
      assertThat(stream.received())
          .filteredOn(message -> message.content() instanceof RemoteStateResponse)
          .extracting(message -> message.message().nonce())
          .containsExactly(2L);
    }
  }

  private static GossipMessage inChannel(long nonce, RemoteStateRequest request) {
    return new GossipMessage(nonce, FabricNetwork.CHANNEL, TagRules.tagFor(request), request);
  }
}
