// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import java.util.Optional;

/**
 * The parts of a block signed by an orderer organization. Unlike other keyless blocks, such a block
 * is valid only under a configuration that lists that organization as an orderer.
 *
 * @param number the block number, unsigned
 * @param orderer the organization that claims to have signed the block
 * @param lastConfiguration the number of the last configuration block, unsigned
 * @param data the block's transaction
 */
record KeylessBlock(
    ChannelId channel, long number, OrgId orderer, long lastConfiguration, Bytes data) {

  private static final String ORDERED_BY = "ordered by ";
  private static final int MAX_LINE_BYTES = 512;

  /** Returns the line that follows the hash of the previous block. */
  static Bytes originLine(OrgId orderer, long lastConfiguration) {
    return Bytes.utf8(
        ORDERED_BY + orderer.mspId() + " " + Long.toUnsignedString(lastConfiguration) + "\n");
  }

  /** Parses a block without verifying it. Returns empty if the block is not in this format. */
  static Optional<KeylessBlock> parse(Bytes block) {
    if (!KeylessAuthority.linkOf(block).isKnown()) {
      return Optional.empty();
    }
    int start = KeylessAuthority.headerOf(block).length();
    int end = endOfLine(block, start);
    String origin = block.slice(start, end - start).toUtf8();
    int space = origin.lastIndexOf(' ');
    if (!origin.startsWith(ORDERED_BY) || space <= ORDERED_BY.length() || end == block.length()) {
      return Optional.empty();
    }
    int name = KeylessAuthority.SIGNATURE_LENGTH;
    int endOfName = endOfLine(block, name);
    int endOfNumber = endOfLine(block, endOfName + 1);
    String number = block.slice(endOfName, endOfNumber - endOfName).toUtf8();
    try {
      return Optional.of(
          new KeylessBlock(
              new ChannelId(block.slice(name, endOfName - name).compact()),
              parseUnsigned(number.substring(number.indexOf(' ') + 1)),
              new OrgId(origin.substring(ORDERED_BY.length(), space)),
              parseUnsigned(origin.substring(space + 1)),
              block.slice(end + 1, block.length() - end - 1)));
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }

  /** Replaces {@code Long.parseUnsignedLong}, which is not available in the browser. */
  private static long parseUnsigned(String digits) {
    int last = Math.max(0, digits.length() - 1);
    return 10 * Long.parseLong("0" + digits.substring(0, last))
        + Long.parseLong(digits.substring(last));
  }

  private static int endOfLine(Bytes block, int start) {
    int limit = Math.min(block.length(), start + MAX_LINE_BYTES);
    int end = start;
    while (end < limit && block.at(end) != '\n') {
      end++;
    }
    return end;
  }
}
