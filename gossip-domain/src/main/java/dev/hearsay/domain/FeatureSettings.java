// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain;

import java.util.function.Consumer;

/**
 * The optional features of a node. Create instances with {@code defaults().with(...)}, because
 * later releases add settings.
 *
 * @param compresses whether the node compresses the blocks that it sends to other Hearsay nodes
 * @param startsListed whether Fabric's service discovery lists a full node, until the application
 *     changes that. The gossip service on its own always starts hidden
 * @param extendsBlocks whether channels have parts, compression, lazy push and notices. Without
 *     them, the node runs only the basic protocol
 */
public record FeatureSettings(boolean compresses, boolean startsListed, boolean extendsBlocks) {

  /** Returns the default settings. */
  public static FeatureSettings defaults() {
    return new Builder().build();
  }

  /** Returns a copy with the given changes. */
  public FeatureSettings with(Consumer<Builder> changes) {
    Builder builder = new Builder();
    builder.compresses = compresses;
    builder.startsListed = startsListed;
    builder.extendsBlocks = extendsBlocks;
    changes.accept(builder);
    return builder.build();
  }

  /** A mutable builder for feature settings. Its field initializers define the default values. */
  public static final class Builder {
    public boolean compresses = true;
    public boolean startsListed = true;
    public boolean extendsBlocks = true;

    private Builder() {}

    private FeatureSettings build() {
      return new FeatureSettings(compresses, startsListed, extendsBlocks);
    }
  }
}
