// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.wire;

import dev.hearsay.domain.id.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.function.Supplier;

/**
 * A hash function over concatenated byte strings. Fabric uses SHA-256 for PKI-IDs and blocks, but
 * its forks may use another function. Hashes defined by the gossip protocol itself, such as the
 * channel MAC, always use SHA-256. Thread-safe.
 */
public final class HashFunction {

  /** SHA-256, the hash function that every Fabric network uses. */
  public static final HashFunction SHA256 = of("SHA-256");

  private final String name;
  private final Supplier<MessageDigest> digests;

  private HashFunction(String algorithm, Supplier<MessageDigest> digests) {
    this.name = algorithm.replace("SHA-", "SHA").replace('-', '_');
    this.digests = digests;
  }

  /**
   * Returns a hash function that is built into Java.
   *
   * @param algorithm the function's name in the Java Cryptography Architecture, such as {@code
   *     SHA3-256}
   * @throws IllegalArgumentException if there is no function with this name
   */
  public static HashFunction of(String algorithm) {
    return tested(
        algorithm,
        () -> {
          try {
            return MessageDigest.getInstance(algorithm);
          } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException("Java has no hash function '" + algorithm + "'", e);
          }
        });
  }

  /** Returns a hash function from the given security provider. */
  public static HashFunction of(String algorithm, Provider library) {
    return tested(
        algorithm,
        () -> {
          try {
            return MessageDigest.getInstance(algorithm, library);
          } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException(
                library.getName() + " has no hash function '" + algorithm + "'", e);
          }
        });
  }

  private static HashFunction tested(String algorithm, Supplier<MessageDigest> digests) {
    var ignored = digests.get();
    return new HashFunction(algorithm, digests);
  }

  /** Returns the name in the form used in channel configurations, such as {@code SHA3_256}. */
  public String name() {
    return name;
  }

  /** Returns the hash of the concatenation of {@code parts}. */
  public Bytes hash(Bytes... parts) {
    MessageDigest digest = digests.get();
    for (Bytes part : parts) {
      var ignored = part.read((array, offset, length) -> update(digest, array, offset, length));
    }
    return Bytes.wrap(digest.digest());
  }

  private static MessageDigest update(MessageDigest digest, byte[] array, int offset, int length) {
    digest.update(array, offset, length);
    return digest;
  }

  @Override
  public String toString() {
    return name;
  }
}
