// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;

/**
 * A limit on the structure of ASN.1 data, checked before a library parses the data. The limit is
 * needed because Bouncy Castle and the JDK allocate hundreds of bytes for a two-byte value, recurse
 * into nested values and sort sets in quadratic time.
 *
 * <p>Data is within a limit if it has no more values than the limit allows, at most {@value
 * #MAX_DEPTH} nesting levels and at most {@value #MAX_SET_SIZE} values per SET. The content of
 * standard X.509 extensions counts toward the limit, because the libraries parse that content.
 * Other ASN.1 strings are opaque and can be any size. The check reads only tags and lengths and
 * does not validate the data.
 */
@InternalApi
public enum DerLimit {
  /** The limit for a key or signature algorithm, including its parameters. */
  ALGORITHM(128),

  /**
   * The limit for a certificate, a private key or a CRL without its entries. A typical certificate
   * has 90 values.
   */
  SINGLE(2_048),

  /** The limit for several certificates, either in PKCS #7 or concatenated. */
  BUNDLE(32_768);

  private static final int MAX_DEPTH = 24;
  private static final int MAX_SET_SIZE = 32;

  /**
   * Libraries tolerate some malformed data, such as a line break after a certificate or an invalid
   * non-critical extension. Up to this many malformed bytes are harmless, no matter how a library
   * interprets them.
   */
  private static final int MAX_MALFORMED_BYTES = 256;

  private static final int CONSTRUCTED = 0x20;
  private static final int BOOLEAN = 0x01;
  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int SET = 0x31;
  private static final byte INDEFINITE_LENGTH = (byte) 0x80;

  /** The OID prefixes of standard extensions: 2.5.29 and 1.3.6.1.5.5.7.1. */
  private static final Bytes X509_EXTENSIONS = Bytes.hex("551d");

  private static final Bytes PKIX_EXTENSIONS = Bytes.hex("2b060105050701");

  private final int maxValues;

  DerLimit(int maxValues) {
    this.maxValues = maxValues;
  }

  /**
   * Returns whether {@code encoded}, which holds one or more DER or BER values, is within this
   * limit.
   */
  public boolean allows(Bytes encoded) {
    Scan scan = new Scan(encoded, maxValues);
    int scanned = scan.values(0, encoded.length(), 1, false);
    return scanned >= 0 && scan.malformed(scanned, encoded.length()) >= 0;
  }

  /**
   * A single pass over the data. Its methods return the position where they stopped, or -1 if the
   * data is rejected.
   */
  private static final class Scan {
    private final Bytes data;
    private int remaining;

    Scan(Bytes data, int maxValues) {
      this.data = data;
      this.remaining = maxValues;
    }

    /** Scans the values from {@code from} up to {@code limit} or an end-of-contents marker. */
    int values(int from, int limit, int depth, boolean isSet) {
      boolean isExtension = false;
      int at = from;
      for (int count = 1; at < limit && !isEndOfContents(at, limit); count++) {
        if (--remaining < 0 || depth > MAX_DEPTH || (isSet && count > MAX_SET_SIZE)) {
          return -1;
        }
        int end = value(at, limit, depth, isExtension);
        if (end < 0) {
          return -1;
        }
        isExtension = data.at(at) == BOOLEAN ? isExtension : isStandardExtensionId(at, end);
        at = end;
      }
      return at;
    }

    private int value(int at, int limit, int depth, boolean isExtensionValue) {
      int tag = data.at(at) & 0xff;
      boolean isConstructed = (tag & CONSTRUCTED) != 0;
      if (isConstructed && isExtensionValue && (tag & ~CONSTRUCTED) == Der.OCTET_STRING) {
        return -1; // A BER string that is split into pieces would hide its structure from the scan.
      }
      if (isConstructed && at + 1 < limit && data.at(at + 1) == INDEFINITE_LENGTH) {
        int end = values(at + 2, limit, depth + 1, tag == SET);
        return end < 0 ? -1 : Math.min(end + 2, limit);
      }
      int end = Der.endOfElement(data, at, limit);
      if (end < 0) {
        return malformed(at, limit);
      }
      if (!isConstructed && !(isExtensionValue && tag == Der.OCTET_STRING)) {
        return end;
      }
      int scanned = values(Der.startOfContent(data, at), end, depth + 1, tag == SET);
      return scanned < 0 ? -1 : malformed(scanned, end);
    }

    /**
     * Accounts for bytes that cannot be scanned. The maximum number of values that those bytes
     * could hold is counted toward the limit.
     */
    int malformed(int from, int to) {
      remaining -= (to - from) / 2;
      return to - from <= MAX_MALFORMED_BYTES && remaining >= 0 ? to : -1;
    }

    private boolean isEndOfContents(int at, int limit) {
      return at + 1 < limit && data.at(at) == 0 && data.at(at + 1) == 0;
    }

    private boolean isStandardExtensionId(int at, int end) {
      return data.at(at) == OBJECT_IDENTIFIER
          && (startsWith(at + 2, end, X509_EXTENSIONS) || startsWith(at + 2, end, PKIX_EXTENSIONS));
    }

    private boolean startsWith(int from, int to, Bytes prefix) {
      return to - from > prefix.length() && data.slice(from, prefix.length()).equals(prefix);
    }
  }
}
