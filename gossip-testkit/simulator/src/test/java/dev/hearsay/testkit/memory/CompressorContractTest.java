// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.testkit.contracts.CompressorContract;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link CompressorContract} finds each planted bug, and names the rule that the bug breaks. */
@Tag("slow")
class CompressorContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    IGNORES_THE_OFFSET_OF_THE_DATA("dataOfAnySizeIsRestored"),
    IGNORES_THE_OFFSET_OF_COMPRESSED_DATA("viewOfALargerArrayIsDecompressed"),
    ENDS_THE_STREAM_AFTER_EACH_SEGMENT("concatenatedSegmentsAreRestored"),
    REMEMBERS_WHERE_THE_LAST_SEGMENT_ENDED("segmentsDoNotDependOnEarlierCalls"),
    IGNORES_ONLY_TRAILING_ZEROS("trailingBytesAreIgnored"),
    PADS_SHORT_OUTPUT("outputOfAnyOtherLengthIsRejected"),
    TRUNCATES_LONG_OUTPUT("outputOfAnyOtherLengthIsRejected"),
    THROWS_ON_MALFORMED_INPUT("damagedInputIsRejectedOrHasTheDeclaredLength"),
    THROWS_ON_A_NEGATIVE_LENGTH("negativeLengthIsRejected"),
    CHECKS_THE_LENGTH_AFTER_DECOMPRESSING("outputBeyondTheDeclaredLengthIsNotAllocated"),
    REUSES_ITS_COMPRESSION_BUFFER("resultsAreNotOverwritten"),
    REUSES_ITS_DECOMPRESSION_BUFFER("resultsAreNotOverwritten"),
    IS_CONFINED_TO_ONE_THREAD("manyThreadsMayUseOneCompressor");

    private final String test;

    Bug(String test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    BrokenRule.assertReported(Contract.class, bug, bug.test);
  }

  @Test
  void sameTestsPassWithoutABug() {
    PlantedBug.assertPassesWithoutABug(
        Contract.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  static class Contract extends CompressorContract {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    @Override
    protected Compressor compressor() {
      return new BuggyCompressor(planted.get(Bug.class));
    }
  }

  private static final class BuggyCompressor implements Compressor {
    private final @Nullable Bug bug;
    private final Compressor correct = new ZeroRunCompressor();
    private final UnaryOperator<Bytes> buffer = Damage.reusedBuffer();
    private final Runnable confinement = Damage.confinedToThisThread();
    private int position;

    BuggyCompressor(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    public Bytes compress(Bytes data, int from, int to) {
      return switch (bug) {
        case IGNORES_THE_OFFSET_OF_THE_DATA ->
            correct.compress(Damage.withoutOffset(data), from, to);
        case ENDS_THE_STREAM_AFTER_EACH_SEGMENT -> correct.compress(data.slice(from, to - from));
        case REMEMBERS_WHERE_THE_LAST_SEGMENT_ENDED -> {
          int start = from == 0 || position == 0 ? from : position;
          position = to;
          yield correct.compress(data, start, to);
        }
        case REUSES_ITS_COMPRESSION_BUFFER -> buffer.apply(correct.compress(data, from, to));
        case IS_CONFINED_TO_ONE_THREAD -> {
          confinement.run();
          yield correct.compress(data, from, to);
        }
        case null, default -> correct.compress(data, from, to);
      };
    }

    @Override
    public Optional<Bytes> decompress(Bytes compressed, int length) {
      Optional<Bytes> result = correct.decompress(compressed, length);
      return switch (bug) {
        case IGNORES_THE_OFFSET_OF_COMPRESSED_DATA ->
            correct.decompress(Damage.withoutOffset(compressed), length);
        case IGNORES_ONLY_TRAILING_ZEROS ->
            result.filter(data -> compressed.asByteBuffer().getInt(compressed.length() - 4) == 0);
        case PADS_SHORT_OUTPUT ->
            result.or(() -> resized(correct.decompress(compressed, length - 1), length));
        case TRUNCATES_LONG_OUTPUT ->
            result.or(() -> resized(correct.decompress(compressed, length + 1), length));
        case THROWS_ON_MALFORMED_INPUT -> Optional.of(result.orElseThrow());
        case THROWS_ON_A_NEGATIVE_LENGTH -> correct.decompress(compressed, new byte[length].length);
        case CHECKS_THE_LENGTH_AFTER_DECOMPRESSING -> decompressFirst(compressed, length, result);
        case REUSES_ITS_DECOMPRESSION_BUFFER -> result.map(buffer);
        case null, default -> result;
      };
    }

    /** Expands the first run of zeros, up to a limit that keeps the test itself safe. */
    private Optional<Bytes> decompressFirst(Bytes compressed, int length, Optional<Bytes> result) {
      int zeros = compressed.length() < Integer.BYTES ? 0 : compressed.asByteBuffer().getInt();
      return result.or(() ->
          correct
              .decompress(compressed, Math.clamp(zeros, 0, 8 << 20))
              .filter(data -> data.length() == length));
    }

    private static Optional<Bytes> resized(Optional<Bytes> data, int length) {
      return data.map(bytes -> Bytes.wrap(Arrays.copyOf(bytes.toArray(), length)));
    }
  }
}
