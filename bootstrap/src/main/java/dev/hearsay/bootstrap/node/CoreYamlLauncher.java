// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import dev.hearsay.application.admin.HttpAddress;
import dev.hearsay.application.admin.HttpSecurity;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.log.LogLibrary;
import dev.hearsay.cli.node.NodeLauncher;
import dev.hearsay.cli.node.NodeLauncher.Launched;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.cli.node.NodeProfile;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.http.operations.OperationsTls;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Launches nodes for the CLI, using the settings in a {@code core.yaml} file. */
public final class CoreYamlLauncher implements NodeLauncher {
  private final BiFunction<PeerSettings, NodeOptions, NodeProcess> starter;

  /** Creates a launcher whose nodes use the adapters selected in their configuration. */
  public CoreYamlLauncher() {
    this(NodeProcess::start);
  }

  CoreYamlLauncher(BiFunction<PeerSettings, NodeOptions, NodeProcess> starter) {
    this.starter = starter;
  }

  @Override
  public Definition read(Path configuration) {
    return new Configured(new PeerSettingsReader().read(configuration));
  }

  @Override
  public JoinBlock readChannel(String option, String argument) {
    return ChannelFile.named(option, argument);
  }

  @Override
  public void flushLog() {
    LogLibrary.flush();
  }

  private final class Configured implements Definition {
    private final PeerSettings settings;

    Configured(PeerSettings settings) {
      this.settings = settings;
    }

    @Override
    public List<String> notices() {
      return settings.notices();
    }

    @Override
    public NodeProfile profile() {
      GrpcSettings transport = settings.transport();
      MutualTls tls = transport.security() instanceof MutualTls files ? files : null;
      // Other transports ignore peer.keepalive.
      boolean isGrpc =
          settings
              .adapters()
              .transport()
              .equalsIgnoreCase(PeerSettings.AdapterNames.DEFAULTS.transport());
      return new NodeProfile(
          new OrgId(settings.msp().id()),
          settings.msp().folder(),
          new CredentialFiles(settings).ownCertificates(),
          settings.listen(),
          settings.endpoints(),
          tls == null
              ? null
              : new TlsCredentials(
                  tls.server().certificate(),
                  tls.server().key(),
                  tls.client().certificate(),
                  tls.client().key(),
                  tls.roots()),
          tls != null && tls.clientAuth() instanceof TransportSecurity.ClientAuth.Required,
          transport.timeouts().dial(),
          transport.limits().sizes().receive(),
          transport.keepalive().clientInterval(),
          isGrpc ? transport.keepalive().minInterval() : Duration.ZERO,
          settings.delivery(),
          settings.admin());
    }

    @Override
    public NodePreview preview(List<JoinBlock> channels) {
      NodeOptions options = NodeOptions.joining(channels);
      Closer closer = new Closer();
      try {
        NodeFactory factory =
            closer.register(
                new NodeFactory(
                    settings, options, new PrometheusGossipMetrics(), List.of(), false));
        NodeFactory.Prepared node = factory.prepare(settings.listen().port());
        NodePorts ports = node.ports();
        closer.register(ports.comm());
        checkFiles(settings.operations().security());
        List<Bytes> tlsRoots = new ArrayList<>(ports.tls().configured());
        PreviewedChannels joined =
            new PreviewedChannels(node.startup(), channel -> trust(channel, ports, tlsRoots));
        joined.joinAll(factory.initialChannels());
        List<String> unusable = factory.participation().joinAvailable(joined);
        if (!(settings.admin().address() instanceof HttpAddress.Off)) {
          checkFiles(settings.admin().security());
        }
        return new NodePreview(
            profile(),
            joined.files(),
            unusable,
            ports.crypto(),
            List.copyOf(tlsRoots),
            new PreviewedAdapters(
                node.injector(), factory.adapters().dialers(), settings.msp().folder(), closer));
      } catch (RuntimeException e) {
        closer.close();
        throw e;
      }
    }

    @Override
    public Launched start(NodeOptions options) {
      return starter.apply(settings, options);
    }
  }

  private static void checkFiles(HttpSecurity security) {
    var ignored = OperationsTls.configurator(security);
  }

  private static void trust(ChannelConfig channel, NodePorts ports, List<Bytes> tlsRoots) {
    channel.applicationOrgs().forEach(org -> tlsRoots.addAll(org.tlsCertificates()));
    ports.tls().replaceTrusted(tlsRoots);
    ports.channels().accept(channel);
  }
}
