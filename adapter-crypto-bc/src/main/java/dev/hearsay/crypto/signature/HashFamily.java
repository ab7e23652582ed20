// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import java.util.Arrays;
import java.util.Optional;

/**
 * The hash family that an MSP specifies for ECDSA signatures. The hash is 256 bits long on every
 * curve.
 */
public enum HashFamily {
  /** SHA-256, the default. */
  SHA2("SHA256"),
  /** SHA3-256. */
  SHA3("SHA3-256");

  private final String digest;

  HashFamily(String digest) {
    this.digest = digest;
  }

  String ecdsaAlgorithm() {
    return digest + "withECDSA";
  }

  /** Returns the family that has this name in an MSP configuration. An empty name means SHA2. */
  public static Optional<HashFamily> named(String name) {
    return name.isEmpty()
        ? Optional.of(SHA2)
        : Arrays.stream(values()).filter(family -> family.name().equals(name)).findFirst();
  }
}
