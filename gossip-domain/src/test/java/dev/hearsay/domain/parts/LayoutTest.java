// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LayoutTest {

  @ParameterizedTest
  @CsvSource({
    "2000000, 7, 7, 5",
    "2000000, 15, 15, 4",
    "2000000, 99, 99, 2",
    "100000, 7, 7, 1",
    "100000, 99, 24, 1",
    "10000000, 1, 1, 153"
  })
  void blockIsSplitIntoSharesAndRounds(int size, int members, int shares, int rounds) {
    assertThat(Layout.of(size, members)).isEqualTo(new Layout(size, shares, rounds));
  }

  @Test
  void partsOfAnyBlockAreWithinTheLimitsAndCoverItExactly() {
    Random random = new Random(1);
    for (int run = 0; run < 500; run++) {
      int size = SlowLink.LARGE_BYTES + random.nextInt(1 << random.nextInt(1, 28));
      Layout layout = Layout.of(size, random.nextInt(1, 1 << random.nextInt(1, 11)));
      IntSummaryStatistics lengths =
          IntStream.range(0, layout.parts()).map(layout::lengthOf).summaryStatistics();

      assertThat(layout.isValid()).as("%s", layout).isTrue();
      assertThat(lengths.getSum()).isEqualTo(size);
      assertThat(lengths.getMin()).isGreaterThanOrEqualTo(Layout.MIN_PART_BYTES);
      assertThat(lengths.getMax()).isLessThanOrEqualTo(Layout.COMPATIBLE_PART_BYTES);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2000000, 3, 16, 262144, 3",
    "2000000, 3, 80, 262144, 6",
    "2000000, 3, 800, 262144, 11",
    "2000000, 3, 16, 65536, 11",
    "2000000, 15, 16, 65536, 3",
    "100000, 3, 0, 65536, 1"
  })
  void shortRoundsAreMergedAsFarAsThePartSizeAllows(
      int size, int members, int copyMillis, int maxPartBytes, int rounds) {
    Layout merged = Layout.of(size, members).merged(Duration.ofMillis(copyMillis), maxPartBytes);

    assertThat(merged).isEqualTo(new Layout(size, members, rounds));
    assertThat(merged.isValid()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "65536, 0, 1",
    "65536, 1, 0",
    "65536, -1, -1",
    "-65536, 1, 1",
    "262145, 1, 1",
    "65535, 16, 1",
    "65536, 65536, 65536"
  })
  void layoutWithoutPartsOrWithTinyOrHugePartsIsInvalid(int size, int shares, int rounds) {
    assertThat(new Layout(size, shares, rounds).isValid()).isFalse();
  }

  @Test
  void compressedBlockHasTwoRoundsUnlessItsPartsWouldBeTooLarge() {
    assertThat(Layout.of(300_000, 7).compressed()).isEqualTo(new Layout(300_000, 7, 2));
    assertThat(Layout.of(3_000_000, 7).compressed()).isEqualTo(Layout.of(3_000_000, 7));
    assertThat(Layout.of(4_096, 7).compressed().isValid()).isTrue();
  }
}
