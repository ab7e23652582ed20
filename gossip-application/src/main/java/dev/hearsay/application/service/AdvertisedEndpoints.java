// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which addresses a node tells its peers to dial. A wildcard such as {@code 0.0.0.0} works
 * only for peers on the same host, because any other peer would dial itself.
 */
@InternalApi
public final class AdvertisedEndpoints {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private AdvertisedEndpoints() {}

  /**
   * Describes a node. If {@code endpoint} is a wildcard, the node's own organization gets the
   * external endpoint too.
   *
   * @param external the address for other organizations, {@link Endpoint#NONE} to hide the node
   *     from them, or null to give them {@code endpoint}
   */
  public static SelfDescription describe(
      Endpoint endpoint, @Nullable Endpoint external, ValidatedIdentity identity) {
    Endpoint others = Objects.requireNonNullElse(external, endpoint);
    return new SelfDescription(others, internal(endpoint, others), Bytes.EMPTY, identity);
  }

  /** Returns the address for the node's own organization. */
  public static Endpoint internal(Endpoint endpoint, Endpoint external) {
    return isWildcard(endpoint) && !external.isNone() ? external : endpoint;
  }

  static void warnAboutWildcards(SelfDescription self) {
    Stream.of(self.internalEndpoint(), self.externalEndpoint())
        .filter(AdvertisedEndpoints::isWildcard)
        .distinct()
        .forEach(wildcard ->
            LOG.warn(
                "this node advertises the wildcard address {}, which peers on other hosts cannot"
                    + " dial; use this host's name or IP address in the node's endpoints, and the"
                    + " wildcard only as the listen address",
                wildcard));
  }

  /** Matches the IPv4 and IPv6 spellings of the address that consists of zeros. */
  private static boolean isWildcard(Endpoint endpoint) {
    return !endpoint.isNone() && endpoint.host().chars().allMatch(c -> "0.:".indexOf(c) >= 0);
  }
}
