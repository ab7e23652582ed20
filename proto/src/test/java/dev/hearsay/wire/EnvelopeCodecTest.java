// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.testkit.contracts.MessageGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class EnvelopeCodecTest {

  @Test
  void writtenEnvelopeHasTheAnnouncedSize() throws IOException {
    for (long seed = 0; seed < 100; seed++) {
      Envelope envelope = new MessageGenerator(seed).envelope();
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      EnvelopeCodec.write(envelope, out);
      assertThat(out.size()).isEqualTo(EnvelopeCodec.size(envelope));
      assertThat(out.toByteArray()).isEqualTo(EnvelopeCodec.toArray(envelope));
    }
  }

  @Test
  void fieldsAreWrittenInOrder() {
    Envelope envelope =
        Envelope.signed(Bytes.hex("aa"), Bytes.hex("bbbb"))
            .withSecret(new SecretEnvelope(Bytes.hex("cc"), Bytes.hex("dd")));
    assertThat(Bytes.wrap(EnvelopeCodec.toArray(envelope)))
        .isEqualTo(Bytes.hex("0a01aa1202bbbb1a060a01cc1201dd"));
  }

  @Test
  void largePayloadIsWrittenWithoutACopy() throws IOException {
    byte[] array = new MessageGenerator(5).bytes(1_000_000).toArray();
    Envelope envelope = Envelope.unsigned(Bytes.wrap(array, 1, 999_998));
    CountingStream counted = new CountingStream(array);
    EnvelopeCodec.write(envelope, counted);
    assertThat(counted.direct).isGreaterThan(999_000);
    assertThat(counted.buffered).isLessThan(100);
  }

  @Test
  void envelopeWithoutPayloadIsValid() {
    assertThat(EnvelopeCodec.parse(new byte[0]))
        .isEqualTo(new Decoded.Value<>(Envelope.unsigned(Bytes.EMPTY)));
  }

  @Test
  void invalidBytesAreMalformed() {
    assertThat(EnvelopeCodec.parse(new byte[] {0x0a, 0x05, 0x01}))
        .isInstanceOfSatisfying(
            Decoded.Failed.class,
            failed -> assertThat(failed.reason()).isEqualTo(DecodeFailure.MALFORMED));
  }

  /** Counts bytes written directly from an array, and bytes written through a buffer. */
  private static final class CountingStream extends OutputStream {
    private final byte[] array;
    private int direct;
    private int buffered;

    CountingStream(byte[] array) {
      this.array = array;
    }

    @Override
    public void write(int value) {
      buffered++;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void write(byte[] piece, int offset, int length) {
      if (piece == array) {
        direct += length;
      } else {
        buffered += length;
      }
    }
  }
}
