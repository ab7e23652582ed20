// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import com.google.inject.Injector;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.log.LogLibrary;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.cli.node.NodeLauncher;
import dev.hearsay.cli.node.NodeLauncher.Launched;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.cli.node.NodeProfile;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.http.operations.OperationsTls;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.admin.HttpSecurity;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.participation.ChannelParticipation;
import dev.hearsay.peer.startup.NodeStartup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Reads {@code core.yaml} files for the CLI, and checks the nodes that they describe. */
public final class CoreYamlLauncher implements NodeLauncher {
  private final BiFunction<PeerSettings, NodeOptions, NodeProcess> starter;
  private final ConfigurationPool pool = new ConfigurationPool();

  /**
   * Creates a launcher.
   *
   * @param starter starts a node from the settings that were read
   */
  public CoreYamlLauncher(BiFunction<PeerSettings, NodeOptions, NodeProcess> starter) {
    this.starter = starter;
  }

  @Override
  public Definition read(Path configuration) {
    return new Configured(new PeerSettingsReader().read(configuration));
  }

  @Override
  public JoinBlock readChannel(String option, String argument) {
    return ChannelFile.named(option, argument, SignatureProvider::hashNamed).sharing(pool);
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
    public boolean usesGrpc() {
      return settings
          .adapters()
          .transport()
          .equalsIgnoreCase(PeerSettings.AdapterNames.DEFAULTS.transport());
    }

    @Override
    public NodeProfile profile() {
      GrpcSettings transport = settings.transport();
      MutualTls tls = transport.security() instanceof MutualTls files ? files : null;
      // Other transports ignore peer.keepalive.

      return new NodeProfile(
          new OrgId(settings.msp().id()),
          settings.msp().folder(),
          new CredentialFiles(settings).ownCertificates(),
          settings.listen(),
          settings.endpoints(),
          tls == null ? null : CredentialFiles.credentials(tls, tls.roots()),
          tls != null && tls.clientAuth() instanceof TransportSecurity.ClientAuth.Required,
          transport.timeouts().dial(),
          transport.limits().sizes().receive(),
          transport.keepalive().clientInterval(),
          usesGrpc() ? transport.keepalive().minInterval() : Duration.ZERO,
          settings.delivery(),
          settings.admin());
    }

    @Override
    public NodePreview preview(List<JoinBlock> channels) {
      NodeOptions options = NodeOptions.joining(channels);
      Closer closer = new Closer();
      try {
        NodeRuntime runtime = closer.register(new NodeRuntime());
        GrpcTransports transports =
            closer.register(new GrpcTransports(1, NodePreview.MAX_CONCURRENT_CHECKS));
        AdapterModules adapters =
            new AdapterModules(
                settings, options, List.of(), /* keepsLedgers= */ false, transports, closer);
        Injector node =
            Assembly.injector(
                NodeProcess.hearsayModule(
                    settings,
                    new ChannelManager(List.of()),
                    runtime,
                    adapters.forNode(settings.listen().port(), closer)));
        NodePorts ports = node.getInstance(NodePorts.class);
        closer.register(ports.comm());
        checkFiles(settings.operations().security());
        List<Bytes> tlsRoots = new ArrayList<>(ports.tls().configured());
        PreviewedChannels joined =
            new PreviewedChannels(
                node.getInstance(NodeStartup.class), channel -> trust(channel, ports, tlsRoots));
        ChannelParticipation participation = NodeProcess.participation(settings, options);
        joined.joinAll(participation.atStartup(channels));
        List<String> unusable = participation.joinAvailable(joined);
        if (!(settings.admin().address() instanceof HttpAddress.Off)) {
          checkFiles(settings.admin().security());
        }
        return new NodePreview(
            profile(),
            joined.files(),
            unusable,
            ports.crypto(),
            ports.codec(),
            node.getInstance(BlockFormat.class),
            List.copyOf(tlsRoots),
            new PreviewedAdapters(node, adapters::newDialer, settings.msp().folder(), closer));
      } catch (Throwable e) {
        closer.closeAfter(e);
        throw e;
      }
    }

    @Override
    public Launched start(NodeOptions options) {
      return starter.apply(settings, options);
    }
  }

  private static void checkFiles(HttpSecurity security) {
    var _ = OperationsTls.configurator(security);
  }

  private static void trust(ChannelConfig channel, NodePorts ports, List<Bytes> tlsRoots) {
    channel.applicationOrgs().forEach(org -> tlsRoots.addAll(org.tlsCertificates()));
    ports.tls().replaceTrusted(tlsRoots);
    ports.channels().accept(channel);
  }
}
