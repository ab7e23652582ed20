// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.management.ThreadMXBean;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Compressor;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link Compressor}: data is restored exactly, and only at the declared size.
 */
@InternalApi
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class CompressorContract {
  private final Random random = new Random(1);

  /** Returns the compressor under test. */
  protected abstract Compressor compressor();

  @Test
  @DisplayName("data of any size is restored")
  void dataOfAnySizeIsRestored() {
    for (int size : List.of(0, 1, 1_000, 1 << 18, 1_000_001)) {
      for (Bytes data : List.of(data(size, 0), data(size, size / 2), data(size, size))) {
        assertThat(compressor().decompress(compressor().compress(data), size)).contains(data);
      }
    }
  }

  @Test
  @DisplayName("concatenated segments decompress to the whole data")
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
  @DisplayName("redundant data shrinks")
  void redundantDataShrinks() {
    assertThat(compressor().compress(data(100_000, 10_000)).length()).isLessThan(12_000);
  }

  @Test
  @DisplayName("zeros after the compressed data are ignored")
  void paddingIsIgnored() {
    Bytes data = data(1_000, 100);
    Bytes padded = Bytes.concat(List.of(compressor().compress(data), data(50, 0)));

    assertThat(compressor().decompress(padded, 1_000)).contains(data);
  }

  @Test
  @DisplayName("data that does not have the declared length is rejected")
  void outputOfAnyOtherLengthIsRejected() {
    Bytes compressed = compressed(data(1_000, 100));

    for (int declared : List.of(0, 100, 999, 1_001, 2_000)) {
      assertThat(compressor().decompress(compressed, declared)).isEmpty();
    }
  }

  @Test
  @DisplayName("truncated input is rejected")
  void truncatedInputIsRejected() {
    Bytes compressed = compressed(data(1_000, 100));

    for (int length = 0; length < compressed.length(); length++) {
      assertThat(compressor().decompress(compressed.slice(0, length), 1_000)).isEmpty();
    }
  }

  @Test
  @DisplayName("damaged input is rejected or has the declared length")
  void damagedInputIsRejectedOrHasTheDeclaredLength() {
    for (int i = 0; i < 1_000; i++) {
      byte[] damaged = compressor().compress(data(1_000, 20)).toArray();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();

      assertThatCode(() ->
              assertThat(compressor().decompress(Bytes.wrap(damaged), 1_000).stream())
                  .allMatch(output -> output.length() == 1_000))
          .doesNotThrowAnyException();
    }
  }

  @Test
  @DisplayName("any bytes after the compressed data are ignored")
  void trailingBytesAreIgnored() {
    Bytes data = data(1_000, 100);
    Bytes compressed = compressed(data);

    Bytes followed = Bytes.concat(List.of(compressed, Buffers.binary(50, 1)));

    assertThat(compressor().decompress(followed, 1_000)).contains(data);
  }

  @Test
  @DisplayName("compressed data may be a view of a larger array")
  void viewOfALargerArrayIsDecompressed() {
    Bytes data = data(1_000, 100);

    assertThat(compressor().decompress(Buffers.view(compressed(data)), 1_000)).contains(data);
  }

  @Test
  @DisplayName("a negative length is rejected without an exception")
  void negativeLengthIsRejected() {
    Bytes compressed = compressed(data(1_000, 100));

    for (int declared : List.of(-1, -1_000, Integer.MIN_VALUE)) {
      assertThatCode(() -> assertThat(compressor().decompress(compressed, declared)).isEmpty())
          .doesNotThrowAnyException();
    }
  }

  @Test
  @DisplayName("decompressing allocates little more than the declared length")
  void outputBeyondTheDeclaredLengthIsNotAllocated() {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    Assumptions.assumeTrue(
        threads.getCurrentThreadAllocatedBytes() >= 0, "this JVM does not measure allocations");
    Compressor compressor = compressor();
    Bytes bomb = compressed(data(Buffers.LARGE, 0));
    // The first rejection may load classes.
    assertThat(compressor.decompress(bomb, 1_000)).isEmpty();

    long before = threads.getCurrentThreadAllocatedBytes();
    assertThat(compressor.decompress(bomb, 1_000)).isEmpty();

    assertThat(threads.getCurrentThreadAllocatedBytes() - before)
        .as("bytes allocated for a declared length of 1,000")
        .isLessThan(Buffers.LARGE / 2);
  }

  @Test
  @DisplayName("a result is not changed by later calls")
  void resultsAreNotOverwritten() {
    Compressor compressor = compressor();
    Bytes data = data(1_000, 100);
    Bytes compressed = compressor.compress(data);
    Optional<Bytes> restored = compressor.decompress(compressed, 1_000);
    assertThat(restored).contains(data);

    assertRestores(compressor, data(1_000, 100));

    assertThat(restored).as("the result of decompress").contains(data);
    assertThat(compressor.decompress(compressed, 1_000))
        .as("the result of compress, decompressed")
        .contains(data);
  }

  @Test
  @DisplayName("segments can be compressed in any order")
  void segmentsDoNotDependOnEarlierCalls() {
    Compressor compressor = compressor();
    Bytes data = data(1_000, 900);
    Bytes inOrder =
        Bytes.concat(
            List.of(compressor.compress(data, 0, 500), compressor.compress(data, 500, 1_000)));
    assertThat(compressor.decompress(inOrder, 1_000)).contains(data);

    Bytes second = compressor.compress(data, 500, 1_000);
    Bytes first = compressor.compress(data, 0, 500);

    assertThat(compressor.decompress(Bytes.concat(List.of(first, second)), 1_000)).contains(data);
  }

  @Test
  @DisplayName("the compressor is thread-safe")
  void manyThreadsMayUseOneCompressor() {
    Compressor compressor = compressor();
    assertRestores(compressor, data(1_000, 100));

    Concurrently.run(thread -> {
      for (int i = 0; i < 50; i++) {
        assertRestores(compressor, Buffers.binary(10_000, 100L * thread + i));
      }
    });
  }

  private static void assertRestores(Compressor compressor, Bytes data) {
    assertThat(compressor.decompress(compressor.compress(data), data.length())).contains(data);
  }

  /** Compresses data, and asserts that the result is valid. */
  private Bytes compressed(Bytes data) {
    Bytes compressed = Buffers.copy(compressor().compress(data));
    assertThat(compressor().decompress(compressed, data.length())).contains(data);
    return compressed;
  }

  /** Returns random bytes followed by zeros, as a view of a larger array. */
  private Bytes data(int size, int randomBytes) {
    byte[] start = new byte[randomBytes + 1];
    random.nextBytes(start);
    return Bytes.wrap(Arrays.copyOf(start, size + 1), 1, size);
  }
}
