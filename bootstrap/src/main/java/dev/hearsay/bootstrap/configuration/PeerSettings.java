// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.http.operations.OperationsSettings;
import dev.hearsay.peer.NodeEndpoints;
import dev.hearsay.peer.admin.AdminSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.pkcs11.TokenSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node, with paths resolved and Fabric's defaults applied.
 *
 * @param msp the node's own identity
 * @param listen the address on which the node listens for peers
 * @param endpoints the endpoints of the node and its bootstrap peers
 * @param node the protocol's timing settings and limits
 * @param transport the settings for connections to other peers
 * @param delivery the settings for whether and how the node fetches blocks from orderers
 * @param ordererTransport the settings for connections to orderers
 * @param privateData the location and limits of the private data store
 * @param keepsLedgers whether channel blocks are stored, in the same directory as private data
 * @param channelDirectory the directory that is watched for join blocks, or null if there is none
 * @param backfills whether the stored blocks are backfilled to block 0
 * @param operations the settings of the server for monitoring and log levels
 * @param admin the address and access settings of the admin API
 * @param adapters the names of the replaceable adapters
 * @param signatureProvider the library that verifies signatures: {@code auto}, {@code corretto},
 *     {@code bc} or {@code jdk}
 * @param unusedKeys the keys that are configured but ignored by this version
 */
public record PeerSettings(
    LocalMsp msp,
    ListenAddress listen,
    NodeEndpoints endpoints,
    NodeSettings node,
    GrpcSettings transport,
    DeliveryClientSettings delivery,
    GrpcOrdererSettings ordererTransport,
    PrivateData privateData,
    boolean keepsLedgers,
    boolean backfills,
    @Nullable Path channelDirectory,
    OperationsSettings operations,
    AdminSettings admin,
    AdapterNames adapters,
    String signatureProvider,
    List<String> unusedKeys) {

  /** Makes an unmodifiable copy of the unused keys. */
  public PeerSettings {
    unusedKeys = List.copyOf(unusedKeys);
  }

  /** Returns one-line notices for the operator about unused keys and an ambiguous endpoint. */
  public List<String> notices() {
    List<String> notices = new ArrayList<>();
    if (!unusedKeys.isEmpty()) {
      notices.add("configured but not used by this version: " + String.join(", ", unusedKeys));
    }
    if (!endpoints.alternatives().isEmpty()) {
      notices.add(
          "this node advertises %s, but its address could also be %s; set peer.gossip.endpoint to the correct one"
              .formatted(
                  endpoints.internal(),
                  endpoints.alternatives().stream()
                      .map(Endpoint::text)
                      .collect(Collectors.joining(", "))));
    }
    return notices;
  }

  /**
   * The node's membership service provider (MSP).
   *
   * @param id the MSP ID, which identifies the organization
   * @param folder the directory with the certificates and key, in Fabric's layout
   * @param keystore the directory that holds the key, which defaults to the keystore in {@code
   *     folder}
   * @param module the HSM that holds the key, or null if the key is in a file
   */
  public record LocalMsp(String id, Path folder, Path keystore, @Nullable HardwareModule module) {}

  /**
   * An HSM that holds the node's private key.
   *
   * @param token the token that holds the key
   * @param ids maps a certificate's subject key identifier to the ID of its key in the token
   */
  public record HardwareModule(TokenSettings token, UnaryOperator<Bytes> ids) {}

  /**
   * The location and limits of the transient store.
   *
   * @param folder this node's own data directory
   * @param maxBytes the maximum amount of data to keep
   * @param maxBlockRetention the maximum number of blocks for which data is kept after its
   *     endorsement
   */
  public record PrivateData(Path folder, long maxBytes, long maxBlockRetention) {}

  /**
   * The names of the replaceable adapters. The defaults are built in, and plugins may provide
   * others.
   *
   * @param transport the transport to other peers
   * @param crypto the crypto adapter
   * @param transientStore the store for private data
   * @param metrics additional listeners for the node's events
   * @param dissemination the block dissemination strategy
   */
  public record AdapterNames(
      String transport,
      String crypto,
      String transientStore,
      List<String> metrics,
      String dissemination) {

    /** The default adapters: gRPC, Bouncy Castle, an H2 MVStore file, and the prefix tree. */
    public static final AdapterNames DEFAULTS =
        new AdapterNames("grpc", "bc", "mvstore", List.of(), PushSettings.defaults().strategy());

    /** Makes an unmodifiable copy of the metrics names. */
    public AdapterNames {
      metrics = List.copyOf(metrics);
    }
  }
}
