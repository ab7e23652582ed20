// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.fixture.TestOrg;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RevocationListTest {

  private static RevocationList revoking(List<BigInteger> serials) {
    return RevocationList.parse(
            new TestOrg("Org1MSP").root().revocationList(serials, TestOrg.BEGIN))
        .orElseThrow();
  }

  private static void assertRevokesFirstHalf(List<BigInteger> serials) {
    List<BigInteger> listed = serials.subList(0, serials.size() / 2);

    assertThat(serials).filteredOn(revoking(listed)::revokes).isEqualTo(listed);
  }

  @Test
  void revokesExactlyTheListedSerialNumbers() {
    Random random = new Random(1);

    assertRevokesFirstHalf(Stream.generate(() -> new BigInteger(159, random)).limit(400).toList());
  }

  @Test
  void distinguishesSerialNumbersWithTheSameHashCode() {
    List<BigInteger> serials =
        LongStream.range(0, 6).mapToObj(n -> BigInteger.valueOf((n << 32) + 999 - 31 * n)).toList();
    assertThat(serials).extracting(BigInteger::hashCode).containsOnly(999);

    assertRevokesFirstHalf(serials);
  }

  @Test
  void emptyListRevokesNothing() {
    assertThat(revoking(List.of()).revokes(BigInteger.ZERO)).isFalse();
  }
}
