// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DerLimitTest {
  private static final String ALTERNATIVE_NAMES = "0603551d11";
  private static final String PRIVATE_EXTENSION = "06032a0304";

  private static byte[] hex(String digits) {
    return Bytes.hex(digits).toArray();
  }

  private static byte[] nulls(int tag, int count) {
    return Der.constructed(tag, Collections.nCopies(count, hex("0500")));
  }

  private static byte[] extension(String id, byte[] value) {
    return Der.constructed(Der.SEQUENCE, List.of(hex(id), hex("0101ff"), Der.octetString(value)));
  }

  private static boolean allows(byte[] encoded) {
    return DerLimit.SINGLE.allows(Bytes.wrap(encoded));
  }

  @Test
  void numberOfValuesIsLimited() {
    assertThat(allows(nulls(Der.SEQUENCE, 2_047))).isTrue();
    assertThat(allows(nulls(Der.SEQUENCE, 2_048))).isFalse();
    assertThat(DerLimit.BUNDLE.allows(Bytes.wrap(nulls(Der.SEQUENCE, 2_048)))).isTrue();
  }

  @Test
  void depthIsLimited() {
    assertThat(allows(hex("3080".repeat(24) + "0000".repeat(24)))).isTrue();
    assertThat(allows(hex("3080".repeat(25) + "0000".repeat(25)))).isFalse();
  }

  @Test
  void sizeOfSetsIsLimited() {
    assertThat(allows(nulls(0x31, 32))).isTrue();
    assertThat(allows(nulls(0x31, 33))).isFalse();
  }

  @Test
  void onlyTheContentOfStandardExtensionsCounts() {
    byte[] many = nulls(Der.SEQUENCE, 3_000);
    assertThat(allows(extension(ALTERNATIVE_NAMES, many))).isFalse();
    assertThat(allows(extension(PRIVATE_EXTENSION, many))).isTrue();
  }

  @Test
  void extensionCannotHideItsContentInPieces() {
    byte[] pieces = Der.constructed(0x24, List.of(Der.octetString(nulls(Der.SEQUENCE, 3_000))));
    assertThat(allows(Der.constructed(Der.SEQUENCE, List.of(hex(ALTERNATIVE_NAMES), pieces))))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0000", "04810100", "1f8100", "30847fffffff"})
  void onlyAFewMalformedBytesAreTolerated(String malformed) {
    assertThat(allows(hex("3000" + malformed + "3080".repeat(10)))).isTrue();
    assertThat(allows(hex("3000" + malformed + "3080".repeat(200)))).isFalse();
  }
}
