// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import java.util.List;

/**
 * The orderers listed in a channel's configuration. Instances are immutable.
 *
 * @param consensusType the consensus protocol, for example {@code etcdraft} or {@code BFT}
 * @param orderers the orderers that blocks can be fetched from; empty if the configuration lists no
 *     addresses
 */
public record OrderingService(String consensusType, List<Orderer> orderers) {

  /** The ordering service of a channel whose configuration lists no orderers. */
  public static final OrderingService NONE = new OrderingService("", List.of());

  /** Makes an unmodifiable copy of the list of orderers. */
  public OrderingService {
    orderers = List.copyOf(orderers);
  }

  /**
   * The address of an orderer.
   *
   * @param endpoint the endpoint as it appears in the configuration, without validation
   * @param tlsRoots the root and intermediate certificates, in PEM format, that the orderer's TLS
   *     certificate must chain to
   */
  public record Orderer(Endpoint endpoint, List<Bytes> tlsRoots) {

    /** Makes an unmodifiable copy of the list of certificates. */
    public Orderer {
      tlsRoots = List.copyOf(tlsRoots);
    }
  }
}
