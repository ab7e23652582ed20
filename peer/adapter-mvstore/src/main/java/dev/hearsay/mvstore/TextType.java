// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.type.StringDataType;

/**
 * Stores strings in the same format as {@link StringDataType}, and adds checks that keep a corrupt
 * length value from causing a huge allocation.
 */
final class TextType extends StringDataType {

  static final TextType INSTANCE = new TextType();

  /** A generous upper bound, given that H2 splits pages at 48 keys. */
  private static final int MAX_KEYS_PER_PAGE = 1 << 12;

  /**
   * H2 calls this method with the key count that it read from the file, before it allocates the
   * rest of the page.
   */
  @Override
  public String[] createStorage(int keys) {
    if (keys > MAX_KEYS_PER_PAGE) {
      throw DataUtils.newMVStoreException(
          DataUtils.ERROR_FILE_CORRUPT, "a page has {0} keys", keys);
    }
    return super.createStorage(keys);
  }

  @Override
  public String read(ByteBuffer in) {
    // Each character takes at least one byte.
    return DataUtils.readString(in, readLength(in));
  }

  /**
   * Reads a length prefix.
   *
   * @throws org.h2.mvstore.MVStoreException if the length exceeds the remaining bytes
   */
  static int readLength(ByteBuffer in) {
    int length = DataUtils.readVarInt(in);
    if (length < 0 || length > in.remaining()) {
      throw DataUtils.newMVStoreException(
          DataUtils.ERROR_FILE_CORRUPT, "{0} bytes follow, not {1}", in.remaining(), length);
    }
    return length;
  }
}
