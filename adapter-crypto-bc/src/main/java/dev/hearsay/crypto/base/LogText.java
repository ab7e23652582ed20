// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.base;

import dev.hearsay.domain.InternalApi;

/** A utility that makes names from untrusted input safe to print. */
@InternalApi
public final class LogText {

  private static final int MAX_LENGTH = 64;

  private LogText() {}

  /**
   * Returns the first 64 characters of {@code name}, with each control character replaced by a
   * question mark.
   */
  public static String of(String name) {
    String start = name.length() <= MAX_LENGTH ? name : name.substring(0, MAX_LENGTH) + "…";
    return start.replaceAll("\\p{Cntrl}", "?");
  }
}
