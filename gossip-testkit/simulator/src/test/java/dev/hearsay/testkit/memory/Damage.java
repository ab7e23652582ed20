// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import java.util.function.UnaryOperator;

/** Ways in which an adapter with a planted bug mishandles bytes. */
final class Damage {

  private Damage() {}

  static Bytes asText(Bytes bytes) {
    return Bytes.utf8(bytes.toUtf8());
  }

  static Bytes withoutOffset(Bytes bytes) {
    return bytes.read((array, offset, length) -> Bytes.wrap(array, 0, length));
  }

  static Bytes truncated(Bytes bytes) {
    return bytes.slice(0, Math.min(bytes.length(), 1 << 20));
  }

  /** Returns a function that copies its argument into the same array each time. */
  static UnaryOperator<Bytes> reusedBuffer() {
    ThreadLocal<byte[]> buffer = ThreadLocal.withInitial(() -> new byte[1 << 16]);
    return bytes -> {
      if (bytes.length() > buffer.get().length) {
        return bytes;
      }
      bytes.asByteBuffer().get(buffer.get(), 0, bytes.length());
      return Bytes.wrap(buffer.get(), 0, bytes.length());
    };
  }

  /** Returns an action that throws on any thread but the current one. */
  static Runnable confinedToThisThread() {
    long owner = Thread.currentThread().threadId();
    return () -> {
      if (Thread.currentThread().threadId() != owner) {
        throw new IllegalStateException("the adapter belongs to another thread");
      }
    };
  }
}
