// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionTest {

  @ParameterizedTest
  @CsvSource({
    "payload and signature,              0a01aa1201bb,             true",
    "unknown fields in any order,        0a01aa1201bb28011801,     true",
    "field 1 with another wire type,     0a01aa1201bb0801,         true",
    "a payload inside an unknown group,  0a01aa1201bb1b0a01aa1c,   true",
    "the signature first,                1201bb0a01aa,             false",
    "no signature,                       0a01aa,                   false",
    "an empty payload,                   0a001201bb,               false",
    "a length with a needless byte,      0a8100aa1201bb,           false",
    "an unknown field in the middle,     0a01aa18011201bb,         false",
    "the next transaction appended,      0a01aa1201bb0a01aa1201bb, false",
    "a truncated field at the end,       0a01aa1201bb1a05,         false"
  })
  void envelopeIsCanonicalIfFabricWouldEncodeItTheSameWay(
      String what, String hex, boolean expected) {
    assertThat(Transaction.isCanonical(Bytes.hex(hex))).as(what).isEqualTo(expected);
  }

  @Test
  void repeatedHeadersAreMergedAndTheLastValueWins() {
    String first = "0a07" + "0a05" + "0801220161"; // type 1 in channel a
    String second = "0a07" + "0a05" + "0803220162"; // type 3 in channel b
    String third = "0a03" + "1201cc"; // only a signature header

    Transaction read =
        Transaction.read(Bytes.hex(first + second + third), Bytes.EMPTY).orElseThrow();

    assertThat(read.type()).isEqualTo(Transaction.ENDORSER_TRANSACTION);
    assertThat(read.channel()).isEqualTo(ChannelId.of("b"));
    assertThat(read.signatureHeader()).isEqualTo(Bytes.hex("cc"));
  }

  @ParameterizedTest
  @CsvSource({
    "envelope, 0a05",
    "payload, 0a020a05",
    "header, 0a040a020a05",
    "channel header, 0a060a040a022205"
  })
  void truncatedPartMakesTheTransactionUnreadable(String part, String hex) {
    assertThat(Transaction.read(Bytes.hex(hex))).as(part).isEmpty();
  }
}
