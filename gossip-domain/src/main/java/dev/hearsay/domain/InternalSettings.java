// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain;

import java.util.function.Consumer;

/**
 * The protocol settings that are not part of the public API. New settings belong here, because the
 * public settings records cannot gain components.
 *
 * <p>A node receives these settings once, at construction, and passes them to its components in
 * {@code NodeServices}. Recordings include them automatically. Create instances with {@code
 * defaults().with(...)}, so that a new setting changes no caller.
 *
 * @param compresses whether the node compresses the blocks that it sends to other Hearsay nodes
 * @param startsListed whether Fabric's service discovery lists the node, until the application
 *     changes that
 * @param extendsBlocks whether channels have parts, compression and lazy push. No configuration key
 *     turns them off, but a simulation can, to run only the basic protocol
 */
@InternalApi
public record InternalSettings(boolean compresses, boolean startsListed, boolean extendsBlocks) {

  /** Returns the default settings. */
  public static InternalSettings defaults() {
    return new Builder().build();
  }

  /** Returns a copy with the given changes. */
  public InternalSettings with(Consumer<Builder> changes) {
    Builder builder = new Builder();
    builder.compresses = compresses;
    builder.startsListed = startsListed;
    builder.extendsBlocks = extendsBlocks;
    changes.accept(builder);
    return builder.build();
  }

  /** A mutable builder for internal settings. Its field initializers define the default values. */
  public static final class Builder {
    public boolean compresses = true;
    public boolean startsListed = true;
    public boolean extendsBlocks = true;

    private Builder() {}

    private InternalSettings build() {
      return new InternalSettings(compresses, startsListed, extendsBlocks);
    }
  }
}
