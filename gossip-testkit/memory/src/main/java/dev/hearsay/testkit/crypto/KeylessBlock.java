// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a block signed by an orderer organization. Unlike other keyless blocks, such a block
 * is valid only under a configuration that lists that organization as an orderer. As in Fabric, the
 * orderer's signature is in the block's metadata, which the block's hash does not cover.
 *
 * @param number the block number, unsigned
 * @param orderer the organization that claims to have signed the block
 * @param lastConfiguration the number of the last configuration block, unsigned
 * @param data the block's transaction
 */
@InternalApi
public record KeylessBlock(
    ChannelId channel, long number, OrgId orderer, long lastConfiguration, Bytes data) {

  private static final String ORDERED_BY = "ordered by ";
  private static final int MAX_LINE_BYTES = 512;

  /** Returns the lines that follow the header: empty metadata, and the block's origin. */
  static Bytes metadataAndOrigin(OrgId orderer, long lastConfiguration) {
    return Bytes.utf8(
        "\n"
            + ORDERED_BY
            + orderer.mspId()
            + " "
            + Long.toUnsignedString(lastConfiguration)
            + "\n");
  }

  /**
   * Returns a block with its line of metadata replaced. Metadata of more than {@value
   * #MAX_LINE_BYTES} bytes makes a block invalid.
   */
  public static Bytes withMetadata(Bytes block, String metadata) {
    Bytes header = KeylessAuthority.headerOf(block);
    int end = endOfLine(block, header.length());
    Bytes rest = block.slice(end, block.length() - end);
    return Bytes.concat(List.of(header, Bytes.utf8(metadata), rest));
  }

  /** Parses a block without verifying it. Returns empty if the block is not in this format. */
  public static Optional<KeylessBlock> parse(Bytes block) {
    if (!KeylessAuthority.linkOf(block).isKnown()) {
      return Optional.empty();
    }
    int endOfMetadata = endOfLine(block, KeylessAuthority.headerOf(block).length());
    int start = Math.min(block.length(), endOfMetadata + 1);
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
