// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.LinkInfo;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class FrameStreamTest {

  /** No JVM can allocate an array of this length. */
  private static final int UNALLOCATABLE = Integer.MAX_VALUE;

  private static FrameStream announcing(byte type, int length) {
    byte[] start = ByteBuffer.allocate(100).put(type).putInt(length).array();
    return new FrameStream(
        new ByteArrayInputStream(start),
        OutputStream.nullOutputStream(),
        new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, "127.0.0.1:1"),
        TlsNodes.CODEC);
  }

  @Test
  void announcedLengthIsNotAllocatedBeforeTheBytesArrive() {
    assertThatThrownBy(() -> announcing(FrameStream.MESSAGE, UNALLOCATABLE).receive(UNALLOCATABLE))
        .isInstanceOf(EOFException.class);
  }

  @Test
  void everyFrameTypeRejectsALengthOutsideItsLimit() {
    for (byte type = FrameStream.OPEN; type <= FrameStream.ABORT; type++) {
      for (int length : new int[] {-1, Integer.MIN_VALUE, UNALLOCATABLE}) {
        FrameStream stream = announcing(type, length);
        assertThatThrownBy(() -> stream.receive(1 << 20)).isInstanceOf(InvalidFrameException.class);
      }
    }
  }
}
