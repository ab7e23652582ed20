// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.privatedata;

import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import java.util.List;
import java.util.Optional;

/**
 * Parses the parts of serialized collections and blocks that are needed to handle private data.
 * Thread-safe.
 */
public interface PrivateDataFormat {

  /**
   * Finds the configuration of a collection.
   *
   * @param configs the collection configurations that accompanied the private data
   * @return the configuration, or empty if {@code configs} does not include the collection
   * @throws IllegalArgumentException if {@code configs} is malformed; the message is a single line
   */
  Optional<CollectionConfig> collection(Bytes configs, String name);

  /**
   * Returns the IDs of all transactions in a block, in order. A transaction without an ID is
   * represented by an empty string.
   */
  List<String> txIds(Bytes block);

  /** Returns the parser that determines which keys are written and purged. */
  WriteSets writeSets();
}
