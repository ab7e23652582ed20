// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.wire.SignedEnvelopes;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.ConfigSignature;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.ConfigUpdateEnvelope;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignedUpdatesTest {

  /** A copy of the update for each signature would need eight times the heap of this test. */
  @Test
  void thousandSignaturesOverALargeUpdateFitIntoMemory() {
    PeerIdentity administrator = new PeerIdentity(Bytes.utf8("administrator"));
    ByteString header = SignedEnvelopes.signatureHeader(administrator, Bytes.utf8("nonce"));
    ByteString update =
        ConfigUpdate.newBuilder()
            .putIsolatedData("padding", ByteString.copyFrom(new byte[8 << 20]))
            .build()
            .toByteString();
    ConfigUpdateEnvelope signed =
        ConfigUpdateEnvelope.newBuilder()
            .setConfigUpdate(update)
            .addAllSignatures(
                Collections.nCopies(
                    1000, ConfigSignature.newBuilder().setSignatureHeader(header).build()))
            .build();
    ChannelHeader type = ChannelHeader.newBuilder().setType(Transaction.CONFIG_UPDATE).build();

    List<SignedData> signatures =
        SignedUpdates.read(
                SignedEnvelopes.create(type, header, signed.toByteString(), data -> Bytes.EMPTY))
            .signatures();

    assertThat(signatures.size()).isEqualTo(1000);
    assertThat(signatures.get(999))
        .isEqualTo(
            new SignedData(
                administrator, Bytes.wrap(header.concat(update).toByteArray()), Bytes.EMPTY));
  }
}
