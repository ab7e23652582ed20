// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.AdvertisedEndpoints;
import dev.hearsay.bootstrap.configuration.PeerSettings.AdapterNames;
import dev.hearsay.bootstrap.configuration.PeerSettings.LocalMsp;
import dev.hearsay.bootstrap.configuration.PeerSettings.PrivateData;
import dev.hearsay.cli.support.GoDuration;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.peer.NodeEndpoints;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a node's configuration from a file in the format of Fabric's {@code core.yaml}, with
 * overrides from environment variables such as {@code CORE_PEER_GOSSIP_BOOTSTRAP}.
 *
 * <p>The reader reports unused keys and environment variables, except for those that configure
 * other parts of a Fabric peer. An unknown name that resembles a known one, or a known key at the
 * wrong level, causes an error. Relative paths are resolved against the file's directory.
 */
public final class PeerSettingsReader {
  private final Map<String, String> environment;
  private final Supplier<List<String>> machineAddresses;

  /** Creates a reader that uses this process's environment and this machine's addresses. */
  public PeerSettingsReader() {
    this(System.getenv(), AddressSection::ipv4);
  }

  PeerSettingsReader(Map<String, String> environment, Supplier<List<String>> machineAddresses) {
    this.environment = Map.copyOf(environment);
    this.machineAddresses = machineAddresses;
  }

  /**
   * Reads {@code file}.
   *
   * @throws SetupException if the configuration is invalid; the message is a single line for the
   *     operator
   */
  public PeerSettings read(Path file) {
    ConfigValues values = ConfigValues.load(file, environment);
    try {
      return settings(values);
    } catch (IllegalArgumentException outOfRange) {
      // The message is about a derived setting, which the operator has not written.
      String reason = GoDuration.formatAllIn(String.valueOf(outOfRange.getMessage()));
      throw values
          .keyThatFails(this::settings)
          .map(key -> values.invalid(key, "with this value, " + reason, "correct or remove it"))
          .orElseGet(() ->
              new SetupException(
                  "%s: %s; correct or remove it".formatted(file, reason), outOfRange));
    }
  }

  private PeerSettings settings(ConfigValues values) {
    LocalMsp msp = msp(values); // Read first because operators must configure it first.
    AddressSection addresses = new AddressSection(values, machineAddresses);
    OperationsSection operations = new OperationsSection(values);
    ListenAddress listen = addresses.listenAddress();
    GrpcSettings transport = new TransportSection(values).read(listen);
    return new PeerSettings(
        msp,
        listen,
        endpoints(values, addresses),
        new GossipSection(values).read(),
        transport,
        new DeliverySection(values).read(),
        new DeliverySection(values).transport(transport.security()),
        privateData(values, listen, msp),
        values.isOn(PeerKeys.LEDGER),
        values.isOn(PeerKeys.BACKFILL),
        channelDirectory(values),
        operations.read(),
        operations.admin(),
        adapters(values),
        values.get(PeerKeys.SIGNATURE_PROVIDER),
        values.unused());
  }

  private static NodeEndpoints endpoints(ConfigValues values, AddressSection addresses) {
    List<Endpoint> internal = addresses.internalEndpoints();
    Endpoint external = values.get(PeerKeys.EXTERNAL_ENDPOINT);
    return new NodeEndpoints(
        AdvertisedEndpoints.internal(internal.getFirst(), external),
        internal.subList(1, internal.size()),
        external,
        values.get(PeerKeys.BOOTSTRAP),
        values.get(PeerKeys.LIST_IN_SERVICE_DISCOVERY));
  }

  private static AdapterNames adapters(ConfigValues values) {
    return new AdapterNames(
        values.get(PeerKeys.TRANSPORT),
        values.get(PeerKeys.CRYPTO),
        values.get(PeerKeys.TRANSIENT_STORE),
        values.get(PeerKeys.METRICS),
        values.get(PeerKeys.DISSEMINATION));
  }

  private static @Nullable Path channelDirectory(ConfigValues values) {
    Path directory = values.path(PeerKeys.CHANNEL_DIRECTORY).orElse(null);
    if (directory != null && Files.isRegularFile(directory)) {
      throw values.invalid(
          PeerKeys.CHANNEL_DIRECTORY,
          "a file, not a directory",
          "specify the directory that contains the blocks");
    }
    return directory;
  }

  private static PrivateData privateData(ConfigValues values, ListenAddress listen, LocalMsp msp) {
    Path shared = values.resolve(values.get(PeerKeys.FILE_SYSTEM_PATH));
    return new PrivateData(
        DataDirectory.find(shared, listen.port(), msp.id(), msp.folder()),
        values.get(PeerKeys.TRANSIENT_STORE_BYTES),
        values.get(PeerKeys.TRANSIENT_STORE_RETENTION));
  }

  private static LocalMsp msp(ConfigValues values) {
    Path folder = values.resolve(values.get(PeerKeys.MSP_FOLDER));
    if (!Files.isDirectory(folder)) {
      throw values.invalid(
          PeerKeys.MSP_FOLDER,
          "no such directory: " + folder,
          "specify the directory that contains cacerts, signcerts, and keystore");
    }
    Path own = folder.resolve("keystore");
    Path keystore = values.path(PeerKeys.KEYSTORE).orElse(own);
    boolean hasKey = hasFile(keystore) || hasFile(own);
    return new LocalMsp(
        values.get(PeerKeys.MSP_ID),
        folder,
        keystore,
        new HsmSection(values).read(keystore, hasKey).orElse(null));
  }

  private static boolean hasFile(Path folder) {
    String[] names = folder.toFile().list();
    return names != null && names.length > 0;
  }
}
