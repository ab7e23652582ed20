// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.wire;

import dev.hearsay.domain.id.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import org.jspecify.annotations.Nullable;

/**
 * A hash function over concatenated byte strings. Fabric uses SHA-256 for PKI-IDs and blocks, but
 * its forks may use another function. Hashes defined by the gossip protocol itself, such as the
 * channel MAC, always use SHA-256. Thread-safe.
 */
public final class HashFunction {

  /** SHA-256, the hash function that every Fabric network uses. */
  public static final HashFunction SHA256 = of("SHA-256");

  private final String name;
  private final String algorithm;
  private final @Nullable Provider library;

  /** Never updated. Copying a digest is much cheaper than looking up its provider. */
  private final MessageDigest prototype;

  private HashFunction(String algorithm, @Nullable Provider library) {
    this.name = algorithm.replace("SHA-", "SHA").replace('-', '_');
    this.algorithm = algorithm;
    this.library = library;
    this.prototype = newDigest();
  }

  /**
   * Returns a hash function that is built into Java.
   *
   * @param algorithm the function's name in the Java Cryptography Architecture, such as {@code
   *     SHA3-256}
   * @throws IllegalArgumentException if there is no function with this name
   */
  public static HashFunction of(String algorithm) {
    return new HashFunction(algorithm, null);
  }

  /** Returns a hash function from the given security provider. */
  public static HashFunction of(String algorithm, Provider library) {
    return new HashFunction(algorithm, library);
  }

  private MessageDigest newDigest() {
    try {
      return library == null
          ? MessageDigest.getInstance(algorithm)
          : MessageDigest.getInstance(algorithm, library);
    } catch (NoSuchAlgorithmException e) {
      String owner = library == null ? "Java" : library.getName();
      throw new IllegalArgumentException(owner + " has no hash function '" + algorithm + "'", e);
    }
  }

  /** Returns the name in the form used in channel configurations, such as {@code SHA3_256}. */
  public String name() {
    return name;
  }

  /** Returns the hash of the concatenation of {@code parts}. */
  public Bytes hash(Bytes... parts) {
    MessageDigest digest = copyOfPrototype();
    for (Bytes part : parts) {
      // The digest would copy the read-only buffer that Bytes.asByteBuffer returns.
      ByteBuffer view = part.read(ByteBuffer::wrap);
      digest.update(view);
    }
    return Bytes.wrap(digest.digest());
  }

  private MessageDigest copyOfPrototype() {
    try {
      return (MessageDigest) prototype.clone();
    } catch (CloneNotSupportedException _) {
      return newDigest();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
