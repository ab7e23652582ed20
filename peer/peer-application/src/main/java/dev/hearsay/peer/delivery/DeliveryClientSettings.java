// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.delivery;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import java.util.List;

/**
 * The settings for fetching blocks from orderers.
 *
 * @param leadership whether and when the node fetches blocks
 * @param election the timing settings of the leader election
 * @param timeouts the settings for handling orderers that send no blocks
 * @param overrides the orderer addresses that replace those in the channel configurations
 * @param gossipsBlocks whether the node forwards the blocks to its organization
 */
public record DeliveryClientSettings(
    Leadership leadership,
    ElectionSettings election,
    DeliverySettings timeouts,
    List<OrdererOverride> overrides,
    boolean gossipsBlocks) {
  /** Makes an unmodifiable copy of the overrides. */
  public DeliveryClientSettings {
    overrides = List.copyOf(overrides);
  }

  /** Returns Fabric's defaults with the given leadership mode. */
  public static DeliveryClientSettings defaults(Leadership leadership) {
    return new DeliveryClientSettings(
        leadership, ElectionSettings.defaults(), DeliverySettings.defaults(), List.of(), true);
  }

  /** Returns a channel's orderers with the address overrides applied. */
  public OrderingService overridden(OrderingService configured) {
    return new OrderingService(
        configured.consensusType(), configured.orderers().stream().map(this::overridden).toList());
  }

  private Orderer overridden(Orderer configured) {
    return overrides.stream()
        .filter(override -> override.from().equals(configured.endpoint()))
        .findFirst()
        .map(override -> override.replace(configured))
        .orElse(configured);
  }

  /** The mode that determines whether a node fetches its channels' blocks from orderers. */
  public enum Leadership {
    /** The node never fetches blocks from orderers. It receives them from other peers. */
    NONE,
    /** The node always fetches blocks from orderers. */
    STATIC,
    /** The node fetches blocks from orderers while it is the elected leader of its organization. */
    ELECTED
  }

  /**
   * An address override for an orderer.
   *
   * @param from the address in the channel configuration
   * @param to the address at which this node reaches the orderer
   * @param tlsRoots the PEM-encoded TLS root certificates for the new address, or empty to use the
   *     ones in the channel configuration
   */
  public record OrdererOverride(Endpoint from, Endpoint to, List<Bytes> tlsRoots) {
    /** Makes an unmodifiable copy of the root certificates. */
    public OrdererOverride {
      tlsRoots = List.copyOf(tlsRoots);
    }

    private Orderer replace(Orderer configured) {
      return new Orderer(to, tlsRoots.isEmpty() ? configured.tlsRoots() : tlsRoots);
    }
  }
}
