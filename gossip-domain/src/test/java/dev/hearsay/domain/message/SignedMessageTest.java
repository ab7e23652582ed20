// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SignedMessageTest {
  private static final Envelope ENVELOPE = Envelope.unsigned(Bytes.wrap(new byte[200]));

  static Stream<Content> contentsWithAHundredElements() {
    List<Bytes> bytes = Collections.nCopies(100, Bytes.EMPTY);
    List<Envelope> envelopes = Collections.nCopies(100, ENVELOPE);
    var digest = new Content.PrivateDataDigest("", "", "", 0, 0);
    var chaincodes = Collections.nCopies(100, new Content.Chaincode("", "", Bytes.EMPTY));
    return Stream.of(
        new Content.MembershipRequest(ENVELOPE, bytes),
        new Content.MembershipResponse(envelopes.subList(0, 60), envelopes.subList(60, 100)),
        new Content.DataDigest(1, bytes, PullType.BLOCK),
        new Content.DataRequest(1, bytes, PullType.BLOCK),
        new Content.DataUpdate(1, envelopes, PullType.BLOCK),
        new Content.DataMessage(new Content.Payload(1, Bytes.EMPTY, bytes)),
        new Content.RemoteStateResponse(
            List.of(new Content.Payload(1, Bytes.EMPTY, bytes.subList(1, 100)))),
        new Content.StateInfo(
            new PeerTime(1, 1),
            PkiId.NONE,
            Bytes.EMPTY,
            new Content.Properties(1, false, chaincodes)),
        new Content.StateInfoSnapshot(envelopes),
        new Content.RemotePrivateDataRequest(Collections.nCopies(100, digest)),
        new Content.RemotePrivateDataResponse(
            List.of(new Content.PrivateDataElement(digest, bytes.subList(1, 100)))));
  }

  @ParameterizedTest
  @MethodSource("contentsWithAHundredElements")
  void eachElementAddsToTheWeightEvenIfItIsEmpty(Content content) {
    assertThat(new SignedMessage(ENVELOPE, GossipMessage.of(content)).weight())
        .isEqualTo(200 + 100 * 64);
  }

  @Test
  void messageWithoutListsWeighsAsMuchAsItsBytes() {
    assertThat(new SignedMessage(ENVELOPE, GossipMessage.of(new Content.Empty())).weight())
        .isEqualTo(200);
  }
}
