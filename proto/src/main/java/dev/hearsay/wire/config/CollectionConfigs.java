// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.peer.CollectionConfigPackage;
import dev.hearsay.wire.peer.StaticCollectionConfig;
import java.util.Optional;

/** A reader for the collection configurations that endorsers send with private data. */
@InternalApi
public final class CollectionConfigs {

  private CollectionConfigs() {}

  /**
   * Finds the configuration of a collection.
   *
   * @param configs a serialized {@code CollectionConfigPackage}
   * @return the configuration, or empty if the package does not contain the collection
   * @throws UnusableConfigException if the package or the collection's policy is malformed or too
   *     complex; the message is a single line
   */
  public static Optional<CollectionConfig> find(Bytes configs, String collection) {
    BoundedParser parser = BoundedParser.of(configs);
    try {
      return parser
          .parse(CollectionConfigPackage.getDefaultInstance(), configs)
          .getConfigList()
          .stream()
          .map(config -> config.getStaticCollectionConfig())
          .filter(config -> config.getName().equals(collection))
          .findFirst()
          .map(config -> read(config, new PolicyReader(parser)));
    } catch (InvalidProtocolBufferException rejected) {
      throw UnusableConfigException.unparsed("malformed collection configuration", rejected);
    }
  }

  private static CollectionConfig read(StaticCollectionConfig wire, PolicyReader policies) {
    return new CollectionConfig(
        wire.getName(),
        policies.readSignaturePolicy(
            "of collection " + wire.getName(), wire.getMemberOrgsPolicy().getSignaturePolicy()),
        wire.getBlockToLive());
  }
}
