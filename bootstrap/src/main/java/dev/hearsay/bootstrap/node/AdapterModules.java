// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import com.google.common.base.Suppliers;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettings.AdapterNames;
import dev.hearsay.bootstrap.configuration.PeerSettings.HardwareModule;
import dev.hearsay.bootstrap.gossip.BouncyCastleModule;
import dev.hearsay.bootstrap.gossip.GrpcModule;
import dev.hearsay.bootstrap.plugin.AdapterCatalog;
import dev.hearsay.bootstrap.plugin.AdapterCatalog.Chosen;
import dev.hearsay.bootstrap.plugin.BlockStrategies;
import dev.hearsay.bootstrap.plugin.CryptoPlugins;
import dev.hearsay.bootstrap.plugin.PluginContext;
import dev.hearsay.bootstrap.plugin.PluginMetrics;
import dev.hearsay.bootstrap.plugin.Plugins;
import dev.hearsay.bootstrap.wiring.GrpcOrdererModule;
import dev.hearsay.bootstrap.wiring.LedgerModule;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.bootstrap.wiring.PrivateDataModule;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.TransientStoreProvider;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.ledger.peer.NumberedFile;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.platform.Threads;
import dev.hearsay.recording.Recorder;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the configured adapters for the nodes in a process. An adapter may be built in or come
 * from a plugin.
 */
final class AdapterModules {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final PeerSettings settings;
  private final NodeOptions options;
  private final GrpcTransports transports;

  /** The transport plugin, or null if the transport is gRPC. */
  private final @Nullable TransportProvider transportPlugin;

  private final Chosen<Function<Closer, Module>> crypto;

  /** The modules that do not depend on a node's keys. */
  private final List<Module> shared;

  /** The metrics plugins, which are opened for the first node because they may start servers. */
  private final Supplier<List<GossipMetrics>> metrics;

  /**
   * Looks up the adapters without opening them.
   *
   * @param listeners the modules whose listeners receive each event before the metrics plugins do
   * @param keepsLedgers whether blocks are stored even if no block log is specified
   * @param transports the threads and the dial limit that the nodes share
   * @param closer closes the resources that the nodes share
   * @throws SetupException if a configured adapter does not exist or cannot be loaded
   */
  AdapterModules(
      PeerSettings settings,
      NodeOptions options,
      List<Module> listeners,
      boolean keepsLedgers,
      GrpcTransports transports,
      Closer closer) {
    this.settings = settings;
    this.options = options;
    this.transports = transports;
    AdapterNames names = settings.adapters();
    this.transportPlugin = findTransportPlugin(names.transport()).orElse(null);
    this.crypto = findCrypto(names.crypto());
    Chosen<TransientStore> store = findTransientStore(names.transientStore());
    StrategyProvider strategies =
        BlockStrategies.find("hearsay.dissemination", names.dissemination());
    this.shared = new ArrayList<>(listeners);
    shared.add(binder -> binder.bind(StrategyProvider.class).toInstance(strategies));
    this.metrics =
        Suppliers.memoize(
            () -> names.metrics().stream().map(name -> openMetrics(name, closer)).toList());
    LedgerModule ledgers = ledgers(keepsLedgers);
    shared.add(settings.backfills() ? ledgers : ledgers.withoutBackfill());
    // The orderer client uses gRPC regardless of the peer transport.
    shared.add(
        new GrpcOrdererModule(
            settings.ordererTransport(), settings.transport().limits(), transports));
    // All nodes share one store, which is opened on first use.
    shared.add(
        new PrivateDataModule(
            Suppliers.memoize(() -> closer.register(store.create())),
            settings.privateData().maxBlockRetention()));
  }

  /**
   * Returns the modules for a new node, and starts reading its keys and certificates. If a file is
   * unusable, creating the adapter fails with an exception that identifies the file.
   *
   * @param port the port to listen on, or 0 for any free port
   * @param owner releases the crypto adapter and transport of plugins, even if the node never
   *     starts
   */
  List<Module> forNode(int port, Closer owner) {
    for (Path file : new CredentialFiles(settings).tlsFilesWithCrls()) {
      LOG.warn(
          "{}: the CRL in this file is ignored, because TLS handshakes do not check CRLs; to revoke"
              + " a member, put the CRL into the MSP's crls directory",
          file);
    }
    List<Module> modules = new ArrayList<>(shared);
    modules.add(new ListenerModule(metrics.get()));
    modules.add(crypto.create().apply(owner));
    modules.add(transport(settings.listen().host(), port, owner));
    return modules;
  }

  private ConfiguredNode node() {
    return node(settings.listen().host(), settings.listen().port());
  }

  private ConfiguredNode node(String host, int port) {
    PeerSettings.PrivateData privateData = settings.privateData();
    return new PluginContext(
        new OrgId(settings.msp().id()),
        settings.msp().folder(),
        settings.msp().keystore(),
        host,
        port,
        new CredentialFiles(settings).tls(),
        largestMessage(),
        privateData.folder(),
        privateData.maxBytes());
  }

  /**
   * Returns the configured size limit for received messages, lowered if necessary to fit the heap.
   */
  private int largestMessage() {
    return HeapLimits.ofThisProcess()
        .largestMessage(settings.transport().limits().sizes().receive());
  }

  // ---- Transport

  private static Optional<TransportProvider> findTransportPlugin(String name) {
    return AdapterCatalog.of(TransportProvider.class, Optional::of)
        .or(AdapterNames.DEFAULTS.transport(), Optional::empty)
        .find("hearsay.transport", name)
        .create();
  }

  private Module transport(String host, int port, Closer owner) {
    if (transportPlugin != null) {
      TransportAdapter adapter = Plugins.create(transportPlugin, node(host, port));
      owner.register(() -> adapter.comm().close());
      return binder -> binder.bind(TransportAdapter.class).toInstance(adapter);
    }
    return binder -> {
      binder.install(new GrpcModule());
      binder.bind(GrpcSettings.class).toInstance(grpc(new Listen.OwnServer(host, port)));
      binder.bind(GrpcTransports.class).toInstance(transports);
    };
  }

  /**
   * Creates a transport that only dials, for {@code hearsay doctor}. A plugin's transport has to
   * listen somewhere, so it gets a free port on the loopback interface.
   */
  TransportAdapter newDialer() {
    return transportPlugin == null
        ? TransportAdapter.of(new GrpcComm(grpc(new Listen.SharedServer()), transports), () -> 0)
        : Plugins.create(transportPlugin, node("127.0.0.1", 0));
  }

  private GrpcSettings grpc(Listen listen) {
    GrpcSettings configured = settings.transport();
    return new GrpcSettings(
        listen,
        configured.security(),
        configured.timeouts(),
        configured.keepalive(),
        configured.limits().withReceive(largestMessage()));
  }

  // ---- Recording

  /**
   * Returns a node factory. If a recording was requested, the factory records the node. A recording
   * covers a single node, so a replacement node is recorded to a file with a numeric suffix. If
   * that file cannot be written, the replacement runs without recording.
   *
   * @param closer closes the recording
   * @throws SetupException if the first recording already exists or cannot be written
   */
  NodeMaker nodeMaker(Closer closer, boolean isFirst) {

    Path recording = options.recording();
    if (recording == null) {
      return GossipNode::new;
    }
    try {
      Path file = isFirst ? recording : NumberedFile.unused(recording, ".", 2);
      return closer.register(Recorder.to(file));
    } catch (UncheckedIOException e) {
      if (isFirst) {
        throw new SetupException("--record: " + e.getMessage(), e);
      }
      LOG.error("--record: {}; the node continues without a recording", e.getMessage());
      return GossipNode::new;
    }
  }

  // ---- Cryptography

  private Chosen<Function<Closer, Module>> findCrypto(String name) {
    Chosen<Function<Closer, Module>> chosen =
        AdapterCatalog.of(CryptoProvider.class, this::cryptoOf)
            .or(AdapterNames.DEFAULTS.crypto(), () -> _ -> bouncyCastle())
            .find("hearsay.crypto", name);
    if (!chosen.isBuiltIn() && settings.msp().module() != null) {
      throw new SetupException(
          "hearsay.crypto: '%s' reads its key from a file, not from the HSM in peer.BCCSP; use bc, or put the key in a file"
              .formatted(name));
    }
    return chosen;
  }

  private Function<Closer, Module> cryptoOf(CryptoProvider plugin) {
    return owner -> CryptoPlugins.open(plugin, node(), owner);
  }

  private Module bouncyCastle() {
    Provider<BcCrypto> keys = openInBackground();
    return Modules.override(new BouncyCastleModule())
        .with(binder -> binder.bind(BcCrypto.class).toProvider(keys));
  }

  /**
   * Opens the node's keys and certificates on another thread. Loading the crypto libraries takes as
   * long as all the startup work that precedes their first use, so the loading runs in parallel
   * with that work. A request to stop cancels the wait, which can be long if an HSM does not
   * respond.
   */
  private Provider<BcCrypto> openInBackground() {
    ProviderPreference preference =
        ProviderPreference.parse("hearsay.signatureProvider", settings.signatureProvider());
    CryptoSettings own = CryptoSettings.of(settings.msp().folder(), settings.msp().id());
    CompletableFuture<BcCrypto> opened =
        CompletableFuture.supplyAsync(
            () ->
                open(
                    own,
                    SignatureProvider.select(preference).withAdapterHint("set hearsay.crypto")),
            task -> Threads.start("startup", task));
    return () -> {
      try {
        CompletableFuture.anyOf(opened, options.stop()).join();
        opened.cancel(/* mayInterruptIfRunning= */ false); // No effect if loading is done.
        return opened.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException thrown ? thrown : e;
      }
    };
  }

  private BcCrypto open(CryptoSettings own, SignatureProvider provider) {
    HardwareModule module = settings.msp().module();
    return module == null
        ? BcCrypto.open(own, settings.msp().keystore(), provider, Instant.now())
        : BcCrypto.open(own, new HsmKeys(module), provider, Instant.now());
  }

  // ---- Metrics, ledgers and private data

  private GossipMetrics openMetrics(String name, Closer closer) {
    return PluginMetrics.open("hearsay.metrics", name, node(), closer);
  }

  private LedgerModule ledgers(boolean keepsLedgers) {
    if (options.blockLog() != null) {
      return LedgerModule.inFile(options.blockLog(), "--block-log");
    }
    return keepsLedgers
        ? LedgerModule.inDirectory(DataDirectory.ledgers(settings.privateData().folder()))
        : LedgerModule.none();
  }

  /**
   * Opens the store. If its file cannot be used, a warning is logged, and all private data is
   * rejected until the file becomes usable.
   */
  private static TransientStore openFile(PeerSettings.PrivateData settings) {
    return MvTransientStore.open(
        settings.folder().resolve("transientstore.mv"),
        settings.maxBytes(),
        failure ->
            LOG.warn(
                "{}; until this is fixed, this node rejects private data, and endorsements that"
                    + " rely on this node to store it fail; peer.fileSystemPath sets the directory",
                failure));
  }

  private Chosen<TransientStore> findTransientStore(String name) {
    PeerSettings.PrivateData data = settings.privateData();
    return AdapterCatalog.of(TransientStoreProvider.class, plugin -> Plugins.create(plugin, node()))
        .or(AdapterNames.DEFAULTS.transientStore(), () -> openFile(data))
        .or("memory", () -> new InMemoryTransientStore(data.maxBytes()))
        .find("hearsay.transientStore", name);
  }
}
