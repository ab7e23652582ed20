// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.delivery;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import java.util.List;

/**
 * How a node gets blocks from orderers.
 *
 * @param leadership whether it does
 * @param election the times of the leader election
 * @param patience how it deals with orderers that do not send
 * @param overrides other addresses for orderers than those in the configurations of channels
 * @param gossipsBlocks whether it passes the blocks on to its organization
 */
public record DeliveryClientSettings(
    Leadership leadership,
    ElectionSettings election,
    DeliverySettings patience,
    List<OrdererOverride> overrides,
    boolean gossipsBlocks) {
  /** Keeps an unmodifiable copy. */
  public DeliveryClientSettings {
    overrides = List.copyOf(overrides);
  }

  /** Fabric's defaults, with this kind of leadership. */
  public static DeliveryClientSettings defaults(Leadership leadership) {
    return new DeliveryClientSettings(
        leadership, ElectionSettings.defaults(), DeliverySettings.defaults(), List.of(), true);
  }

  /** The orderers of a channel, each where this node reaches it. */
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

  /** Whether a node fetches the blocks of its channels from orderers. */
  public enum Leadership {
    /** It does not; its blocks come from other peers. */
    NONE,
    /** It always does. */
    STATIC,
    /** It does while the peers of its organization have elected it. */
    ELECTED
  }

  /**
   * Another address for an orderer.
   *
   * @param from the address in the configuration of a channel
   * @param to where this node reaches the orderer
   * @param tlsRoots who vouches for it there, in PEM; empty: those in the configuration
   */
  public record OrdererOverride(Endpoint from, Endpoint to, List<Bytes> tlsRoots) {
    /** Keeps an unmodifiable copy. */
    public OrdererOverride {
      tlsRoots = List.copyOf(tlsRoots);
    }

    private Orderer replace(Orderer configured) {
      return new Orderer(to, tlsRoots.isEmpty() ? configured.tlsRoots() : tlsRoots);
    }
  }
}
