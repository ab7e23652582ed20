// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigestSpi;
import java.security.Provider;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HashFunctionTest {

  /** The example in FIPS 180. */
  private static final Bytes SHA256_OF_ABC =
      Bytes.wrap(
          HexFormat.of()
              .parseHex("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"));

  @Test
  void concurrentCallsDoNotAffectEachOther() {
    var hashes =
        IntStream.range(0, 10_000)
            .parallel()
            .mapToObj(_ -> HashFunction.SHA256.hash(Bytes.utf8("a"), Bytes.utf8("bc")));

    assertThat(hashes.distinct()).containsExactly(SHA256_OF_ABC);
  }

  @Test
  void digestNeedNotBeCloneable() {
    HashFunction function = HashFunction.of("ECHO", new EchoProvider());

    assertThat(function.hash(Bytes.utf8("a"), Bytes.utf8("bc"))).isEqualTo(Bytes.utf8("abc"));
    assertThat(function.hash(Bytes.utf8("d"))).isEqualTo(Bytes.utf8("d"));
  }

  private static final class EchoProvider extends Provider {
    private static final long serialVersionUID = 1L;

    EchoProvider() {
      super("Echo", "1", "A digest that returns its input");
      put("MessageDigest.ECHO", Echo.class.getName());
    }
  }

  /** Public, because the provider creates it by reflection. */
  public static final class Echo extends MessageDigestSpi {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    @Override
    protected void engineUpdate(byte input) {
      received.write(input);
    }

    @Override
    protected void engineUpdate(byte[] input, int offset, int length) {
      received.write(input, offset, length);
    }

    @Override
    protected byte[] engineDigest() {
      return received.toByteArray();
    }

    @Override
    protected void engineReset() {
      received.reset();
    }
  }
}
