// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Compressor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link Compressor}: data is restored exactly, and only at the declared size.
 */
@InternalApi
@ExtendWith(FailFast.class)
public abstract class CompressorContract {
  private final Random random = new Random(1);

  /** Returns the compressor under test. */
  protected abstract Compressor compressor();

  @Test
  void dataOfAnySizeIsRestored() {
    for (int size : List.of(0, 1, 1_000, 1 << 18, 1_000_001)) {
      for (Bytes data : List.of(data(size, 0), data(size, size / 2), data(size, size))) {
        assertThat(compressor().decompress(compressor().compress(data), size)).contains(data);
      }
    }
  }

  @Test
  void concatenatedSegmentsAreRestored() {
    int size = 200_000;
    Bytes repeated = Bytes.concat(Collections.nCopies(200, data(1_000, 900)));
    for (Bytes data : List.of(data(size, 0), data(size, size), repeated)) {
      for (int step : List.of(999, 1 << 15, 70_001, size - 1)) {
        List<Bytes> segments = new ArrayList<>();
        for (int from = 0; from < size; from += step) {
          segments.add(compressor().compress(data, from, Math.min(size, from + step)));
        }
        assertThat(compressor().decompress(Bytes.concat(segments), size)).contains(data);
      }
    }
  }

  @Test
  void redundantDataShrinks() {
    assertThat(compressor().compress(data(100_000, 10_000)).length()).isLessThan(12_000);
  }

  @Test
  void paddingIsIgnored() {
    Bytes data = data(1_000, 100);
    Bytes padded = Bytes.concat(List.of(compressor().compress(data), data(50, 0)));

    assertThat(compressor().decompress(padded, 1_000)).contains(data);
  }

  @Test
  void outputOfAnyOtherLengthIsRejected() {
    Bytes compressed = compressor().compress(data(1_000, 100));

    for (int declared : List.of(0, 100, 999, 1_001, 2_000)) {
      assertThat(compressor().decompress(compressed, declared)).isEmpty();
    }
  }

  @Test
  void truncatedInputIsRejected() {
    Bytes compressed = compressor().compress(data(1_000, 100));

    for (int length = 0; length < compressed.length(); length++) {
      assertThat(compressor().decompress(compressed.slice(0, length), 1_000)).isEmpty();
    }
  }

  @Test
  void damagedInputIsRejectedOrHasTheDeclaredLength() {
    for (int i = 0; i < 1_000; i++) {
      byte[] damaged = compressor().compress(data(1_000, 20)).toArray();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();

      assertThat(compressor().decompress(Bytes.wrap(damaged), 1_000).stream())
          .allMatch(output -> output.length() == 1_000);
    }
  }

  /** Returns random bytes followed by zeros, as a view of a larger array. */
  private Bytes data(int size, int randomBytes) {
    byte[] start = new byte[randomBytes + 1];
    random.nextBytes(start);
    return Bytes.wrap(Arrays.copyOf(start, size + 1), 1, size);
  }
}
