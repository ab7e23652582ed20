// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.inject.Injector;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.service.GuardedAdvisor;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.crypto.TrustRegistry;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.TransportAdapter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The adapters with which {@code hearsay doctor} examines a node and contacts its network.
 *
 * @param node the injector of a node that is never started
 * @param transports creates transports that do not listen on the node's address
 * @param closer closes the node's resources
 */
record PreviewedAdapters(
    Injector node, Supplier<TransportAdapter> transports, Path mspFolder, Closer closer)
    implements NodePreview.Adapters {
  /** Creates one transport at a time, because a plugin's provider may not be thread-safe. */
  @Override
  public synchronized TransportAdapter newTransport() {
    return transports.get();
  }

  @Override
  public OrdererClient newOrdererClient() {
    return node.getInstance(OrdererClient.class);
  }

  @Override
  public SecurityAdvisor advisor() {
    return new GuardedAdvisor(node.getInstance(SecurityAdvisor.class), System::nanoTime);
  }

  /**
   * Falls back to Fabric's identity format, because an advisor knows only trusted organizations.
   */
  @Override
  public Optional<OrgId> claimedOrg(PeerIdentity identity) {
    return advisedOrg(identity).or(() -> ParsedIdentity.parse(identity).map(ParsedIdentity::org));
  }

  private Optional<OrgId> advisedOrg(PeerIdentity identity) {
    try {
      return advisor().orgOf(identity);
    } catch (AdapterException failure) {
      return Optional.empty(); // The verdict on the peer's handshake reports the failure.
    }
  }

  @Override
  public ChannelLevel requiredLevel() {
    return ChannelOrganizations.requiredLevel(mspFolder);
  }

  @Override
  public List<String> crlWarnings() {
    return node.getInstance(ChannelConfigurations.class) instanceof TrustRegistry trust
        ? trust.crlWarnings()
        : List.of();
  }

  @Override
  public void close() {
    closer.close();
  }
}
