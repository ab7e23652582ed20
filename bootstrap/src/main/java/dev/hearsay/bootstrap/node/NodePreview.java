// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.http.operations.HttpAddress;
import dev.hearsay.http.operations.HttpSecurity;
import dev.hearsay.http.operations.OperationsTls;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import java.util.ArrayList;
import java.util.List;

/**
 * A node that has read all it needs and is never started: it opens no port and contacts nobody. It
 * trusts the organizations of its channels as if it had joined them.
 */
public final class NodePreview implements AutoCloseable {
  private final Closer closer = new Closer();
  private final PeerSettings settings;
  private final List<ChannelFile> channels;
  private final NodePorts ports;
  private final List<Bytes> tlsRoots;

  private NodePreview(PeerSettings settings, NodeOptions options) {
    this.settings = settings;
    this.channels = options.channels();
    try {
      NodeFactory factory =
          closer.register(
              new NodeFactory(settings, options, new PrometheusGossipMetrics(), List.of(), false));
      NodeFactory.Prepared node = factory.prepare(settings.listen().port());
      this.ports = node.ports();
      closer.register(ports.comm());
      checkFiles(settings.operations().security());
      this.tlsRoots = new ArrayList<>(ports.tls().configured());
      factory.channels().check(node.commitPorts(), this::trust);
      if (!(settings.admin().address() instanceof HttpAddress.Off)) {
        checkFiles(settings.admin().security());
      }
    } catch (RuntimeException e) {
      closer.close();
      throw e;
    }
  }

  /**
   * Reads what {@code hearsay node} reads at its start. Addresses may be in use, since the node may
   * be running.
   *
   * @throws dev.hearsay.application.base.SetupException if an adapter does not exist, or a channel
   *     cannot be joined
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP folder cannot be used
   * @throws dev.hearsay.domain.port.CommException if the files for TLS cannot be used
   */
  public static NodePreview of(PeerSettings settings, List<ChannelFile> channels) {
    return new NodePreview(settings, NodeOptions.joining(channels));
  }

  private static void checkFiles(HttpSecurity security) {
    var ignored = OperationsTls.configurator(security);
  }

  private void trust(ChannelConfig channel) {
    channel.applicationOrgs().forEach(org -> tlsRoots.addAll(org.tlsCertificates()));
    ports.tls().replaceTrusted(tlsRoots);
    ports.channels().accept(channel);
  }

  /**
   * The certificates that a node with these settings uses; those that cannot be read are missing.
   */
  public static List<OwnCertificate> certificates(PeerSettings settings) {
    return new CredentialFiles(settings).ownCertificates();
  }

  /** The configuration of the node. */
  public PeerSettings settings() {
    return settings;
  }

  /** The channels that it would join. */
  public List<ChannelFile> channels() {
    return channels;
  }

  /** Its identity, and what it thinks of those of others. */
  public MessageCryptoService crypto() {
    return ports.crypto();
  }

  /** The authorities, in PEM, whose TLS certificates it accepts. */
  public List<Bytes> tlsRoots() {
    return List.copyOf(tlsRoots);
  }

  @Override
  public void close() {
    closer.close();
  }
}
