// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.GossipMessage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hidden node appears to have left the channel on the wire, and only on the wire. */
class HiddenStateInfoTest {

  @ParameterizedTest
  @CsvSource({
    // nonce, has left, left_channel on the wire
    "0, false, false",
    "0, true, true",
    "1, true, true",
    "2, false, true",
    "3, false, true",
    "5, false, false",
    "9, false, false",
    "18, false, false",
    "-1, true, true"
  })
  void onlyTheHiddenFlagChangesLeftChannel(long nonce, boolean hasLeft, boolean onTheWire) {
    GossipMessage message =
        GossipMessage.of(
            nonce,
            new Content.StateInfo(
                new PeerTime(1, 2),
                new PkiId(Bytes.hex("0102")),
                Bytes.hex("03"),
                new Content.Properties(7, hasLeft, List.of())));

    var wire = MessageEncoder.encode(message);

    assertThat(wire.getStateInfo().getProperties().getLeftChannel()).isEqualTo(onTheWire);
    assertThat(MessageDecoder.decode(wire)).isEqualTo(new Decoded.Value<>(message));
  }
}
