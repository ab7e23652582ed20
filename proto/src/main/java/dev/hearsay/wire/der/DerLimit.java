// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.id.Bytes;

/**
 * Limits the structure of ASN.1 data before a library parses it. Bouncy Castle and the JDK allocate
 * hundreds of bytes for a value of two bytes, recurse into nested values, and sort sets in
 * quadratic time.
 *
 * <p>Data is within a limit if it has no more values than the limit allows, at most {@value
 * #MAX_DEPTH} levels, and at most {@value #MAX_SET_SIZE} values in a SET. The content of standard
 * X.509 extensions counts, because the libraries parse it. Other strings are opaque and can have
 * any size. The check reads only tags and lengths; it does not validate the data.
 */
public enum DerLimit {
  /** The algorithm of a key or signature, with its parameters. */
  ALGORITHM(128),

  /** A certificate, a private key, or a CRL without its entries. A typical certificate has 90. */
  SINGLE(2_048),

  /** Several certificates, in PKCS #7 or concatenated. */
  BUNDLE(32_768);

  private static final int MAX_DEPTH = 24;
  private static final int MAX_SET_SIZE = 32;

  /**
   * Libraries tolerate some malformed data, such as a line break after a certificate or an invalid
   * extension that is not critical. This much of it is harmless, whatever they make of it.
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

  /** Whether {@code encoded}, one or more values in DER or BER, is within this limit. */
  public boolean allows(Bytes encoded) {
    Scan scan = new Scan(encoded, maxValues);
    int scanned = scan.values(0, encoded.length(), 1, false);
    return scanned >= 0 && scan.malformed(scanned, encoded.length()) >= 0;
  }

  /** One pass over the data. Its methods return the position where they stopped, or -1. */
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
        return -1; // BER can split a string into pieces, which would hide its structure.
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

    /** Counts the bytes that cannot be scanned as the most values that they can hold. */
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
