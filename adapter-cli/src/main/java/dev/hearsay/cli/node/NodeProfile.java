// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.NodeEndpoints;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.http.admin.AdminSettings;
import java.nio.file.Path;
import java.util.List;

/**
 * The part of a node's configuration that {@code check} and {@code doctor} examine.
 *
 * @param org its organization
 * @param mspFolder its MSP directory
 * @param certificates its own certificates; unreadable ones are left out
 * @param listen where it listens for peers
 * @param endpoints where others reach it, and whom it contacts first
 * @param transportName the name of its transport adapter
 * @param transport its connections to peers
 * @param delivery whether and how it fetches blocks from orderers
 * @param ordererTransport its connections to orderers
 * @param admin where it serves the admin API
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
  /** Keeps an unmodifiable copy. */
  public NodeProfile {
    certificates = List.copyOf(certificates);
  }
}
