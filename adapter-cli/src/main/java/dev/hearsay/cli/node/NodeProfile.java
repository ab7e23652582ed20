// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.admin.AdminSettings;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.NodeEndpoints;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcSettings;
import java.nio.file.Path;
import java.util.List;

/**
 * The part of a node's configuration that {@code check} and {@code doctor} examine.
 *
 * @param org the node's organization
 * @param mspFolder the node's MSP directory
 * @param certificates the node's own certificates, excluding any that are unreadable
 * @param listen the address on which the node listens for peers
 * @param endpoints the node's own endpoints and its bootstrap peers
 * @param transportName the name of the transport adapter
 * @param transport the settings for connections to peers
 * @param delivery whether and how the node fetches blocks from orderers
 * @param ordererTransport the settings for connections to orderers
 * @param admin the settings of the admin API
 */
public record NodeProfile(
    OrgId org,
    Path mspFolder,
    List<LocalCertificate> certificates,
    ListenAddress listen,
    NodeEndpoints endpoints,
    String transportName,
    GrpcSettings transport,
    DeliveryClientSettings delivery,
    GrpcOrdererSettings ordererTransport,
    AdminSettings admin) {
  /** Makes an unmodifiable copy of the list. */
  public NodeProfile {
    certificates = List.copyOf(certificates);
  }
}
