// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.NodeEndpoints;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.http.admin.AdminSettings;
import dev.hearsay.http.operations.OperationsSettings;
import dev.hearsay.pkcs11.TokenSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node, with absolute paths and Fabric's defaults.
 *
 * @param msp the node's own identity
 * @param listen where the node listens for peers
 * @param endpoints where others reach it, and whom it contacts first
 * @param node the timing and the limits of the protocol
 * @param transport the transport to other peers
 * @param delivery whether and how the node fetches blocks from orderers
 * @param ordererTransport the transport to orderers
 * @param privateData where private data are kept, and how much of them
 * @param keepsLedgers whether the blocks of channels are stored in the same folder
 * @param operations the server for monitoring and log levels
 * @param admin where the admin interface is served, and to whom
 * @param adapters the names of exchangeable adapters
 * @param signatureProvider the library that verifies signatures: {@code auto}, {@code corretto},
 *     {@code bc} or {@code jdk}
 * @param unusedKeys keys that are configured but ignored by this version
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
    OperationsSettings operations,
    AdminSettings admin,
    AdapterNames adapters,
    String signatureProvider,
    List<String> unusedKeys) {

  /** Keeps an unmodifiable copy. */
  public PeerSettings {
    unusedKeys = List.copyOf(unusedKeys);
  }

  /** What the operator should look at, one line each: unused keys, and a doubtful endpoint. */
  public List<String> notices() {
    List<String> notices = new ArrayList<>();
    if (!unusedKeys.isEmpty()) {
      notices.add("configured but not used by this version: " + String.join(", ", unusedKeys));
    }
    if (!endpoints.alternatives().isEmpty()) {
      notices.add(
          "peers are told to reach this node at %s, but it could also be %s; set peer.gossip.endpoint to the right one"
              .formatted(
                  endpoints.internal(),
                  endpoints.alternatives().stream()
                      .map(Endpoint::text)
                      .collect(Collectors.joining(", "))));
    }
    return notices;
  }

  /**
   * The membership service provider of the node.
   *
   * @param id its identifier, which names the organization
   * @param folder the folder with certificates and key, in Fabric's layout
   * @param keystore the folder of the key if it is another one, otherwise that in {@code folder}
   * @param module has the key; null if it is in a file
   */
  public record LocalMsp(String id, Path folder, Path keystore, @Nullable HardwareModule module) {}

  /**
   * A hardware module with the private key of the node.
   *
   * @param token where the key is
   * @param ids the ID of a key there for each certificate, by the subject key identifier
   */
  public record HardwareModule(TokenSettings token, UnaryOperator<Bytes> ids) {}

  /**
   * The limits of the transient store.
   *
   * @param folder the folder of this node alone
   * @param maxBytes how much is kept
   * @param maxBlockRetention how many blocks after its endorsement something is kept at most
   */
  public record PrivateData(Path folder, long maxBytes, long maxBlockRetention) {}

  /**
   * The names of exchangeable adapters. This program has the default ones; plugins may have others.
   *
   * @param transport the transport to other peers
   * @param crypto the cryptography
   * @param transientStore the store for private data
   * @param metrics further listeners to the events of the node
   * @param dissemination the strategy for blocks
   */
  public record AdapterNames(
      String transport,
      String crypto,
      String transientStore,
      List<String> metrics,
      String dissemination) {

    /** gRPC, Bouncy Castle, a file of H2's MVStore, and blocks along the prefix tree. */
    public static final AdapterNames DEFAULTS =
        new AdapterNames("grpc", "bc", "mvstore", List.of(), PushSettings.defaults().strategy());

    /** Keeps an unmodifiable copy. */
    public AdapterNames {
      metrics = List.copyOf(metrics);
    }
  }
}
