// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The hash function that the protocol uses. */
@InternalApi
public final class Sha256 {

  private Sha256() {}

  /** Returns a new SHA-256 digest. */
  public static MessageDigest digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
