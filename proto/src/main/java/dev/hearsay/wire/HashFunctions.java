// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.wire;

import dev.hearsay.domain.InternalApi;
import java.util.Optional;

/** The hash functions other than SHA-256 that a crypto library offers to forks of Fabric. */
@InternalApi
@FunctionalInterface
public interface HashFunctions {

  /** Offers no function. A Fabric network needs none, because it uses SHA-256. */
  HashFunctions NONE = name -> Optional.empty();

  /**
   * Looks up a function by the name used in a channel configuration, such as {@code SM3}.
   *
   * @return the function, or empty if the library does not support it
   */
  Optional<HashFunction> named(String name);
}
