// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.id.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * A PEM block: base64-encoded DER data with a label.
 *
 * <p>Peers must agree on identities and on whom they trust, so {@link #first} and {@link #only}
 * find a block if and only if Fabric would. {@code PemFile} is more lenient, and is used for files
 * that affect only the local node.
 *
 * @param type the label after BEGIN, which may be empty
 * @param encrypted whether the content is password-protected
 * @param content the decoded bytes
 */
public record PemBlock(String type, boolean encrypted, Bytes content) {

  /** The type of a block that contains a certificate. */
  public static final String CERTIFICATE = "CERTIFICATE";

  private static final int MAX_MALFORMED = 8;

  static final String BEGIN = "-----BEGIN ";
  static final String END = "-----END ";
  static final String DASHES = "-----";

  private static final Base64.Encoder LINES =
      Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));

  /** Creates a block whose {@code content} was decoded from {@code body}. */
  PemBlock(String type, String body, Bytes content) {
    this(type, type.startsWith("ENCRYPTED ") || body.contains("4,ENCRYPTED"), content);
  }

  /**
   * Finds the first block in {@code text}. Leading text, CRLF line endings, header lines and a
   * missing final line break are allowed. Malformed blocks are skipped, but the search gives up
   * after eight of them.
   *
   * <p>The text is scanned only once. A block ends at an END line and starts at the closest BEGIN
   * line before it.
   */
  public static Optional<PemBlock> first(Bytes text) {
    return first(text, true);
  }

  /** Finds the first block in {@code text}, or returns empty if anything follows its END line. */
  public static Optional<PemBlock> only(Bytes text) {
    return first(text, false);
  }

  private static Optional<PemBlock> first(Bytes text, boolean mayBeFollowed) {
    String all = latin1(text);
    int malformed = 0;
    int begin = -1;
    for (int line = 0; line < all.length() && malformed < MAX_MALFORMED; ) {
      int next = endOfLine(all, line);
      if (isBegin(all, line, next)) {
        begin = line;
      } else if (begin >= 0 && all.startsWith(END, line)) {
        Optional<PemBlock> block = block(all, begin, line, next);
        if (block.isPresent()) {
          return mayBeFollowed || next == all.length() ? block : Optional.empty();
        }
        malformed++;
        begin = -1;
      }
      line = next;
    }
    return Optional.empty();
  }

  static String latin1(Bytes text) {
    return text.read(
        (array, offset, length) -> new String(array, offset, length, StandardCharsets.ISO_8859_1));
  }

  private static boolean isBegin(String all, int from, int to) {
    if (!all.startsWith(BEGIN, from)) {
      return false;
    }
    String line = all.substring(from, to).stripTrailing();
    return line.endsWith(DASHES) && line.length() >= BEGIN.length() + DASHES.length();
  }

  /** Parses the block whose BEGIN line is at {@code begin} and whose END line is at {@code end}. */
  private static Optional<PemBlock> block(String all, int begin, int end, int restAt) {
    int bodyAt = endOfLine(all, begin);
    String first = all.substring(begin, bodyAt).stripTrailing();
    String type = first.substring(BEGIN.length(), first.length() - DASHES.length());
    String last = all.substring(end, restAt).stripTrailing();
    String body = all.substring(bodyAt, end);
    ByteBuffer digits = digits(body);
    return last.equals(END + type + DASHES) && digits.remaining() % 4 == 0
        ? decode(digits).map(content -> new PemBlock(type, body, content))
        : Optional.empty();
  }

  private static int endOfLine(String all, int from) {
    int lineBreak = all.indexOf('\n', from);
    return lineBreak < 0 ? all.length() : lineBreak + 1;
  }

  /** Decodes the text between a BEGIN and an END line, or returns empty if it is not base64. */
  static Optional<Bytes> decode(String body) {
    return decode(digits(body));
  }

  private static Optional<Bytes> decode(ByteBuffer digits) {
    try {
      ByteBuffer decoded = Base64.getDecoder().decode(digits);
      return Optional.of(Bytes.wrap(decoded.array(), decoded.arrayOffset(), decoded.limit()));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  /**
   * Returns the body without whitespace and without header lines such as {@code Proc-Type:
   * 4,ENCRYPTED}.
   */
  private static ByteBuffer digits(String body) {
    ByteBuffer digits = ByteBuffer.allocate(body.length());
    int lineStart = 0;
    boolean isHeader = false;
    for (int i = 0; i < body.length(); i++) {
      char c = body.charAt(i);
      if (c == '\n' || c == '\r') {
        lineStart = digits.position();
        isHeader = false;
      } else if (c == ':') {
        digits.position(lineStart);
        isHeader = true;
      } else if (!isHeader && c != ' ' && (c < '\t' || c > '\r')) {
        digits.put(c < 0x80 ? (byte) c : (byte) '?');
      }
    }
    return digits.flip();
  }

  /** Returns whether this block is a private key in any format. */
  public boolean isPrivateKey() {
    return type.endsWith("PRIVATE KEY");
  }

  /**
   * Encodes a block the way Fabric does, with 64-character lines, LF line endings and a final line
   * break.
   */
  public static Bytes encode(String type, byte[] content) {
    String body = LINES.encodeToString(content);
    return Bytes.utf8(BEGIN + type + DASHES + "\n" + body + "\n" + END + type + DASHES + "\n");
  }
}
